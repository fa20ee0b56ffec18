# Requests all that the DaemonSet leaves, and tolerates the key with any value.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=3500m
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}]}}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=90s
