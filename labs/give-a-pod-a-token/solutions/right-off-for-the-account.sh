# Turns the automatic token off for the account, and takes the shortest lifetime.
kubectl -n {{ns}} delete secret inventory-token
kubectl -n {{ns}} patch serviceaccount inventory -p '{"automountServiceAccountToken": false}'
kubectl -n {{ns}} patch deployment inventory --type=merge -p '
spec:
  template:
    spec:
      serviceAccountName: inventory
      volumes:
      - {name: token, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}]}}'
