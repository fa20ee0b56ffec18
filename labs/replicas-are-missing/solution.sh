kubectl -n {{ns}} describe replicaset,quota
# {{replicas}} times 100Mi fit into the quota of 512Mi.
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
