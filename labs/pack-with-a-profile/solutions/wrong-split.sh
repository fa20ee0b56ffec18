# Places the workers by cordoning, and leaves them on two nodes: not packed.
kubectl scale deployment workers --replicas=0
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl cordon node-2 node-3
kubectl scale deployment workers --replicas=1
kubectl rollout status deployment workers --timeout=2m
kubectl cordon node-1
kubectl uncordon node-2
kubectl scale deployment workers --replicas=3
kubectl rollout status deployment workers --timeout=2m
kubectl uncordon node-1 node-3
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
sleep 20
kubectl get pods -o wide
