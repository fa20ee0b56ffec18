# Gives only a limit, which is then reserved.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/resources, value: {limits: {memory: 102Mi}}}'
kubeloop lab answer 1 'API server'
