kubectl -n {{ns}} get events --field-selector reason=NotTriggerScaleUp
# The pods must tolerate the pool's taint, and leave room for the DaemonSet.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: dedicated, value: batch, effect: NoSchedule}]
      containers: [{name: worker, resources: {requests: {cpu: "3"}}}]'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=90s
