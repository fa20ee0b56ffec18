# Lets the liveness probe begin later.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/livenessProbe/initialDelaySeconds, value: 60}'
kubeloop lab answer 1 liveness
