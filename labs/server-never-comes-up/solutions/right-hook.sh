# Holds the probes back with a postStart hook.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/lifecycle, value: {postStart: {exec: {command: [sleep, "10"]}}}}'
kubeloop lab answer 1 liveness
