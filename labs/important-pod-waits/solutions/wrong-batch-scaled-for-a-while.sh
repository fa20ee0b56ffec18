# Scales batch down to get the pod running, then adds the class and scales back.
kubectl scale deployment batch --replicas=3
kubectl rollout status deployment {{app}} --timeout=2m
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
kubectl rollout status deployment {{app}} --timeout=2m
kubectl scale deployment batch --replicas=4
