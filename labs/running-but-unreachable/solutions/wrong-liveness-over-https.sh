# Adds a liveness probe over HTTPS, which the server does not accept, so healthy pods are restarted.
kubectl -n {{ns}} logs deployment/{{app}} --tail=3
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /}'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web,
  livenessProbe: {httpGet: {port: 80, scheme: HTTPS}, initialDelaySeconds: 60}}]}}}'
