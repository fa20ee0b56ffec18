# With the timeout of the last probe, a hanging pod stays for up to 150 seconds.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- op: replace
  path: /spec/template/spec/containers/0/readinessProbe
  value: {httpGet: {path: /, port: 80}, periodSeconds: 60, timeoutSeconds: 30, failureThreshold: 2}'
