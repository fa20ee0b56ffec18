# Adds a second class as the default, so the next pods of batch outrank the important one.
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
kubectl rollout status deployment {{app}} --timeout=2m
kubectl create priorityclass normal --value=5000 --global-default
