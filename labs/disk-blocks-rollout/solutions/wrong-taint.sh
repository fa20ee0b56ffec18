# Finishes the rollout, and then taints the only node that the next one could use.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl taint node node-2 reserved=yes:NoSchedule
