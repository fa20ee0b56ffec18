# Evicts nothing: a rolling restart moves the pods off the cordoned node, and starts each new one first.
kubectl cordon {{node}}
kubectl -n {{ns}} rollout restart deployment {{app}}
