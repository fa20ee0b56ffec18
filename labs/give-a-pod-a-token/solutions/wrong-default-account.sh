# Projects a token, but leaves the pod with the account default.
kubectl -n {{ns}} patch deployment inventory --type=merge -p '
spec:
  template:
    spec:
      automountServiceAccountToken: false
      volumes:
      - {name: token, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}]}}'
kubectl -n {{ns}} delete secret inventory-token
kubectl -n {{ns}} rollout status deployment/inventory
