# Leaves out the target port, so that the Service sends to a port where nobody listens.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}}
