# Adds an autoscaler, so the number of replicas is no longer fixed.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
kubectl -n {{ns}} autoscale deployment {{app}} --min=1 --max=9
