# Covers the outage with a placeholder, which then keeps getting requests.
kubectl -n {{ns}} run bridge --image=nginx:1.27 --labels=app={{app}}
kubectl -n {{ns}} wait pod/bridge --for=condition=Ready --timeout=2m
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} rollout status deployment/{{app}}
