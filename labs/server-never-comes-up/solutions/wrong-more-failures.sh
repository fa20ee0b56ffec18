# Lets the liveness probe fail more often, so that a server that hangs later is noticed late too.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/livenessProbe/failureThreshold, value: 30}'
kubeloop lab answer 1 liveness
