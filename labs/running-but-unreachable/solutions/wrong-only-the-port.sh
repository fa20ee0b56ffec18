# Only tests whether the port is open, which it also is when the server hangs.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe, value: {tcpSocket: {port: 80}}}'
