# Scales by hand, while the HPA waits an hour.
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleUp":{"stabilizationWindowSeconds":3600}}}}'
kubectl -n {{ns}} describe hpa {{app}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=3
