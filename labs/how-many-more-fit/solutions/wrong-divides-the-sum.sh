# Divides the 24Gi of all nodes without a taint by the request.
kubectl scale deployment {{app}} --replicas=8
kubeloop lab answer 1 'No single node'
