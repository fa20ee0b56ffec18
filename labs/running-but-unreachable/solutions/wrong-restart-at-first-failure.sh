# The liveness probe restarts the server at its first failure, long before the third of the readiness probe.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web,
  readinessProbe: {httpGet: {path: /}}, livenessProbe: {httpGet: {port: 80}, failureThreshold: 1}}]}}}'
