# Leaves a filler pod, which requests its CPU for the whole pod.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl run filler --image=nginx:1.27 --overrides='{"spec":{"resources":{"requests":{"cpu":"200m"}}}}'
