# Also lets the HPA add pods faster, which changes neither its bounds nor its metric.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
kubectl -n {{ns}} patch hpa {{app}} -p '
spec:
  scaleTargetRef: {name: {{app}}}
  behavior: {scaleUp: {policies: [{type: Pods, value: 5, periodSeconds: 5}]}}'
