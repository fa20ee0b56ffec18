# Turns the automatic token off only until the new pod exists. The exporter of the next pod gets it.
kubectl -n {{ns}} patch serviceaccount inventory -p 'automountServiceAccountToken: false'
kubectl -n {{ns}} patch deployment inventory -p '
spec:
  template:
    spec:
      serviceAccountName: inventory
      volumes:
      - name: token
        secret: null
        projected:
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: 600}'
kubectl -n {{ns}} rollout status deployment inventory --timeout=2m
kubectl -n {{ns}} patch serviceaccount inventory -p 'automountServiceAccountToken: true'
kubectl -n {{ns}} delete secret inventory-token
