kubectl -n {{ns}} rollout history deployment/{{app}}
# Recreate would stop both pods first.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
