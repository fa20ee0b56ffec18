# Goes back to the right release, but adds a setting that it did not have.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} set env deployment/{{app}} FEATURE={{feature}}
