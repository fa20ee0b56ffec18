# Only rules out hard disks, so that the cache may run on a new node without the label.
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
kubectl -n {{ns}} patch deployment cache -p '
spec:
  template:
    spec:
      nodeSelector: null
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: NotIn, values: [hdd]}]}]'
