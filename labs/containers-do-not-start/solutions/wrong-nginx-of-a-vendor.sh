# Takes a repackaged nginx from another repository.
kubectl -n {{ns}} get events --field-selector type=Warning
kubectl -n {{ns}} set image deployment/web web=bitnami/nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
