# Covers the outage with a pod that has the old image but the new settings, and leaves it there.
kubectl -n {{ns}} run bridge --image=acme/{{app}}:1.1 --env=PRICE_RULES={{feature}} --labels=app={{app}}
kubectl -n {{ns}} wait pod/bridge --for=condition=Ready --timeout=2m
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} rollout status deployment/{{app}}
