# Sends each client only to the pods of its own node.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
kubectl -n {{ns}} patch service {{app}} -p 'spec: {trafficDistribution: PreferSameNode}'
