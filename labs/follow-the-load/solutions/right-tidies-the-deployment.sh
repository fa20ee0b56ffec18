# Also labels the Deployment and changes its strategy, which leaves the pod template alone.
kubectl -n {{ns}} autoscale deployment {{app}} --min=2 --max={{max}} --cpu-percent={{target}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":{{window}}}}}}'
kubectl -n {{ns}} label deployment {{app}} scaling=automatic
kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}'
