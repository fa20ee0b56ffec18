# Starts a spare pod of the old version behind the Service, and leaves it there after the rollout.
kubectl -n {{ns}} run spare --image=acme/{{app}}:{{major}}.0 --labels=app={{app}}
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
