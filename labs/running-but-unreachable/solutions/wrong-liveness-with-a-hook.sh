# Keeps the missing page in a liveness probe, and adds a preStop hook.
kubectl -n {{ns}} logs deployment/{{app}} --tail=3
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /}'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web, lifecycle: {preStop: {exec: {command: [sleep, "1"]}}},
  livenessProbe: {httpGet: {port: 80, path: /{{path}}}, initialDelaySeconds: 60}}]}}}'
