# Sets the class, then opens the control plane node so that the evicted batch pods run there.
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
kubectl rollout status deployment {{app}} --timeout=2m
kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule-
