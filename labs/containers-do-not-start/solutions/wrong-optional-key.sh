# Makes the missing key optional: the container starts, but does not know its database.
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/optional, value: true}'
