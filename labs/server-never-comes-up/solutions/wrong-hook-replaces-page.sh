# Writes ok to the index page in a hook, and waits.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: { containers: [{name: web, lifecycle: {postStart: {exec: {
  command: [sh, -c, "echo ok > /usr/share/nginx/html/index.html; sleep 10"]}}}}] } } }'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
kubeloop lab answer 1 liveness
