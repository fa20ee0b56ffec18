# Polls the server 80 times in a hook, and never leaves the loop early.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: { containers: [{name: web, lifecycle: {postStart: {exec: {
  command: [sh, -c, "for i in `seq 80`; do curl -s localhost; sleep 5; done"]}}}}] } } }'
sleep 100
sleep 100
sleep 100
sleep 100
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
kubeloop lab answer 1 liveness
