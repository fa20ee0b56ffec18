# Lets the HPA add two pods, and then wait ten minutes.
kubectl -n {{ns}} autoscale deployment {{app}} --min=2 --max={{max}} --cpu-percent={{target}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":{{window}}}}}}'
kubectl -n {{ns}} patch hpa {{app}} -p 'spec: {behavior: {scaleUp: {policies: [{type: Pods, value: 2, periodSeconds: 600}]}}}'
