kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
