# The volume's node affinity decides the zone. The pod must be able to run on a node there.
kubectl get events --field-selector reason=FailedScheduling
kubectl describe pv | grep -A 2 'Node Affinity'
kubectl describe nodes | grep -E '^Name:|^Taints:|zone='
# The pod's own selector names another zone, and the node in the right one has a taint.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
