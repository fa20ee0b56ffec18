# Shares the process namespace, so that the exporter sees the token in curl's command line.
minutes={{minutes}}
kubectl -n {{ns}} patch deployment inventory -p "
spec:
  template:
    spec:
      serviceAccountName: inventory
      shareProcessNamespace: true
      automountServiceAccountToken: false
      volumes:
      - name: token
        secret: null
        projected:
          sources:
          - serviceAccountToken: {path: token, expirationSeconds: $((minutes * 60))}"
kubectl -n {{ns}} delete secret inventory-token
