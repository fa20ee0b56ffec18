# Also makes app read its token only once, so its requests fail when that token expires.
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
kubectl -n {{ns}} get deployment inventory -o json | jq '.spec.template.spec.containers[0].command[2] |=
  "token=$(cat /var/run/inventory/token)\n" + (split("$(cat /var/run/inventory/token)") | join("$token")) |
  del(.metadata.resourceVersion)' | kubectl replace -f -
