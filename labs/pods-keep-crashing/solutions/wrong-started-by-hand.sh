# Lets web only sleep, and starts nginx by hand, so the next pod never becomes ready.
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, command: [sleep, infinity]}]}}}'
until kubectl -n {{ns}} exec "$(kubectl -n {{ns}} get pods -l app=web --sort-by=.metadata.creationTimestamp -o name |
  tail -n 1)" -- nginx; do sleep 1; done
