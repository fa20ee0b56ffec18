# Lowers the request and switches to another vendor's nginx.
kubectl -n {{ns}} set image deployment/{{app}} web=bitnami/nginx:1.27
kubectl -n {{ns}} describe replicaset,quota
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
