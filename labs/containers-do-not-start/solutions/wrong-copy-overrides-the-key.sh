# Fixes the key, but a second entry with a copy of the value overrides it.
kubectl -n {{ns}} get events --field-selector type=Warning
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: DB_HOST, value: {{database}}}}'
