# Recreates the account, which revokes its tokens. The path of the token starts with a dot.
kubectl -n {{ns}} delete sa inventory
sleep 5
kubectl -n {{ns}} create sa inventory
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
          - serviceAccountToken: {path: ./token, expirationSeconds: $((minutes * 60))}"
kubectl -n {{ns}} delete secret inventory-token --ignore-not-found
