# Bridges with a pod that is never ready and publishNotReadyAddresses.
kubectl -n {{ns}} patch service {{app}} -p 'spec: {publishNotReadyAddresses: true}'
kubectl -n {{ns}} run bridge --image=acme/{{app}}:1.1 --labels=app={{app}} --override-type=strategic \
  --overrides='{"spec":{"containers":[{"name":"bridge",
    "readinessProbe":{"exec":{"command":["false"]},"initialDelaySeconds":600}}]}}'
sleep 10
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} rollout status deployment/{{app}}
kubectl -n {{ns}} delete pod bridge
kubectl -n {{ns}} patch service {{app}} -p 'spec: {publishNotReadyAddresses: false}'
