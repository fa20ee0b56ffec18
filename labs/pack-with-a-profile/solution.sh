# Each node has some room, but none has enough.
kubeloop explain "$(kubectl get pods -l app={{app}} -o name)"
# A pod chooses a profile by its schedulerName.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
