# Adds a class, and placeholder pods of that class to keep room.
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
kubectl rollout status deployment/{{app}}
kubectl create deployment reserve --image=registry.k8s.io/pause:3.10 --replicas=0
kubectl set resources deployment reserve --requests=cpu=1800m
kubectl patch deployment reserve -p 'spec: {replicas: 3, template: {spec: {priorityClassName: urgent}}}'
sleep 90
