# After the rollback, points the Service at a name outside the cluster.
kubectl -n {{ns}} rollout history deployment/{{app}}
# Recreate would stop both pods first.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} rollout status deploy {{app}}
kubectl -n {{ns}} patch svc {{app}} --type=merge -p '{"spec":{"type":"ExternalName","externalName":"old.example.com"}}'
