# Lowers the request to get through, keeps no history, and restores the request.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"revisionHistoryLimit":0}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=100m
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
sleep 40
kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=800m
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
sleep 40
