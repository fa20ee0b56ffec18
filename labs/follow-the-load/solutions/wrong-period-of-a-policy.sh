# Limits how fast pods are removed, and not how long the load must have been low.
kubectl -n {{ns}} autoscale deployment {{app}} --min=2 --max={{max}} --cpu-percent={{target}}
kubectl -n {{ns}} patch hpa {{app}} -p '
spec: {behavior: {scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: {{window}}}]}}}'
