# Names the image with the full address of Docker Hub.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=index.docker.io/library/nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
