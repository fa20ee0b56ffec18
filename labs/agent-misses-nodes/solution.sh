# Compare the DaemonSet's node selector with the labels and taints of the nodes.
kubectl -n {{ns}} get daemonset {{app}}
kubectl describe nodes | grep -E '^Name:|pilot|^Taints:'
# A DaemonSet has a pod only on the nodes that its template selects and tolerates.
kubectl -n {{ns}} patch daemonset {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: team, operator: Exists}]}}}'
