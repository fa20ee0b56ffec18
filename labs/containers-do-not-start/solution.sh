kubectl -n {{ns}} get events --field-selector type=Warning
# The name of the image has a typo.
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} describe configmap settings
# The key is called database-host, not db-host.
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
