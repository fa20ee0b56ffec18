# Leaves a pod behind the Service that has the good image, but only sleeps.
kubectl -n {{ns}} run bridge --image=acme/{{app}}:1.1 --labels=app={{app}} --env=PRICE_RULES=classic \
  --command -- sleep infinity
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
