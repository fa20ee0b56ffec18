# Replaces the new class by one with a better name. The Deployment still names the first, so its next pod is rejected.
kubectl create priorityclass test --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"test"}}}}'
kubectl rollout status deployment {{app}} --timeout=2m
kubectl create priorityclass urgent --value=2000
kubectl delete priorityclass test
