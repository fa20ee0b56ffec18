kubectl describe node big-1 | grep -E 'size=|^Taints:'
# The toleration opens big-1; the selector rules out all other nodes.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
