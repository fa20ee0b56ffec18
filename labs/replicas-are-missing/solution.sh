kubectl -n {{ns}} get events --field-selector reason=FailedCreate | tail -n 1
kubectl -n {{ns}} describe quota
# {{replicas}} times 100Mi fit into the quota of 512Mi.
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
