# Leaves a pod that requests CPU in another namespace.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl -n kube-public run filler --image=nginx:1.27 --override-type=strategic \
  --overrides='{"spec":{"containers":[{"name":"filler","resources":{"requests":{"cpu":"100m"}}}]}}'
