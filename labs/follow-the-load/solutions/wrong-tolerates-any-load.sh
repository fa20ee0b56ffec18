# Tolerates any load below the target, so it never removes a pod.
kubectl -n {{ns}} autoscale deployment {{app}} --min=2 --max={{max}} --cpu-percent={{target}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":{{window}}}}}}'
kubectl -n {{ns}} patch hpa {{app}} -p 'spec: {behavior: {scaleDown: {tolerance: "1"}}}'
