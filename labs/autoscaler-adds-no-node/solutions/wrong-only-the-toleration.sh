# Tolerates the taint, but still requests a whole node.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}]}}}}'
