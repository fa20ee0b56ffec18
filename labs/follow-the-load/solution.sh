kubectl -n {{ns}} autoscale deployment {{app}} --min=2 --max={{max}} --cpu-percent={{target}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":{{window}}}}}}'
