# Leaves a Pending test pod, which takes the room that the next rollout frees.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
kubectl -n {{ns}} wait deployment {{app}} --for=jsonpath='{.status.updatedReplicas}'=2 --timeout=2m
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} run trial --image=nginx:1.27 --override-type=strategic \
  --overrides='{"spec":{"containers":[{"name":"trial","resources":{"requests":{"cpu":"800m"}}}]}}'
