kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
