# Squeezes the pods onto the node that is there.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=200m
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=90s
