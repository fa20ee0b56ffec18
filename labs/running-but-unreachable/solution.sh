kubectl -n {{ns}} logs deployment/{{app}} --tail=3
# The server has no page /{{path}}.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /}'
