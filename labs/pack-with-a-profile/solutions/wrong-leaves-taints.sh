# Packs the workers, and then taints the nodes to keep them so. No pod could be replaced.
kubeloop explain "$(kubectl get pods -l app={{app}} -o name)"
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl rollout status deployment workers --timeout=2m
kubectl rollout status deployment {{app}} --timeout=2m
kubectl taint nodes --all packed=yes:NoSchedule
