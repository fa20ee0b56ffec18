# Reserves the node with a taint, so the pods of the next rollout find no place.
kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl taint nodes --all reserved=yes:NoSchedule
