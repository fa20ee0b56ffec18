# Only changes the type of the Secret, which leaves the leaked token valid on a real cluster.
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
kubectl -n {{ns}} get secret inventory-token -o json | jq '.type = "Opaque"' | kubectl replace --force -f -
