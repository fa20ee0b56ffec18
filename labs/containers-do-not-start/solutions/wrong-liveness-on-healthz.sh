# Also gives web a delayed liveness probe for /healthz.
kubectl -n {{ns}} get events --field-selector type=Warning
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {path: /healthz, port: 80},
  initialDelaySeconds: 120}}]}}}'
kubectl -n {{ns}} rollout status deployment web
