# Gives batch a negative priority through a default class, and the application priority zero.
kubectl create priorityclass low --value=-10 --global-default
kubectl scale deployment {{app}} --replicas=0
kubectl delete pods -l app=batch
kubectl rollout status deployment/batch
kubectl create priorityclass urgent --value=0
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
kubectl scale deployment {{app}} --replicas=1
