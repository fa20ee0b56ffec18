# Also lets each member wait for a day, so a deleted member does not come back while an earlier one waits.
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":2}}}}'
kubectl -n {{ns}} set image statefulset/{{app}} main=nginx:1.27
kubectl -n {{ns}} rollout status statefulset {{app}} --timeout=2m
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"minReadySeconds":86400}}'
