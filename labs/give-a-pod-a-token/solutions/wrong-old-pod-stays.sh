# Keeps the old pod for comparison, so that an exporter still has the automatic token.
kubectl -n {{ns}} label pods --all app=old --overwrite
minutes={{minutes}}
kubectl -n {{ns}} patch deployment inventory -p "
spec:
  template:
    spec:
      serviceAccountName: inventory
      automountServiceAccountToken: false
      volumes:
      - name: token
        secret: null
        projected:
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: $((minutes * 60))}"
kubectl -n {{ns}} delete secret inventory-token
