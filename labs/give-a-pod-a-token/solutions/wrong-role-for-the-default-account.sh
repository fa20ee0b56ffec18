# First gives the role to the account default, and leaves that binding.
kubectl -n {{ns}} create rolebinding try --role=inventory --serviceaccount={{ns}}:default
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
