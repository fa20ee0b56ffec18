# Adds a liveness probe for a port on which nginx does not listen, so the container is killed every minute.
kubectl -n {{ns}} get events --field-selector type=Warning
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
# The key is called database-host, not db-host.
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 30}}]}}}'
