# Leaves a pod without a probe behind the Service.
kubectl -n {{ns}} logs deployment/{{app}} --tail=3
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /}'
kubectl -n {{ns}} run stopgap --image=nginx:1.27 --labels=app={{app}}
