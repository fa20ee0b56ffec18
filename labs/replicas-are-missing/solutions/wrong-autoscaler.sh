# Also adds an autoscaler, which may ask for fewer pods, or for more than fit.
kubectl -n {{ns}} describe replicaset,quota
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
kubectl -n {{ns}} autoscale deployment {{app}} --min=1 --max=10
