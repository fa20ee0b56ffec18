# Copies a token into an ordinary Secret, which the exporter mounts.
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
kubectl -n {{ns}} create secret generic copy --from-literal=token="$(kubectl -n {{ns}} create token inventory)"
kubectl -n {{ns}} patch deployment inventory -p 'spec: {template: {spec: {volumes: [{name: copy, secret: {secretName: copy}}], containers: [{name: exporter, volumeMounts: [{name: copy, mountPath: /creds}]}]}}}'
