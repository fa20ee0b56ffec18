# Tries to add the key with kubectl annotate, then mends the Deployments.
kubectl -n {{ns}} annotate configmap settings db-host={{database}}
kubectl -n {{ns}} get events --field-selector type=Warning
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/key, value: database-host}'
