# Adds a startup probe that lets a server hang for a day before it is restarted.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- op: add
  path: /spec/template/spec/containers/0/startupProbe
  value: {tcpSocket: {port: 80}, periodSeconds: 1, failureThreshold: 86400}'
kubeloop lab answer 1 liveness
