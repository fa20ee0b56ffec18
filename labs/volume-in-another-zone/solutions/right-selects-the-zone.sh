# Selects the zone of the volume, and tolerates every taint that keeps new pods away.
kubectl patch deployment {{app}} -p '
spec:
  strategy: {type: Recreate, rollingUpdate: null}
  template:
    spec:
      nodeSelector: {topology.kubernetes.io/zone: east}
      tolerations: [{operator: Exists, effect: NoSchedule}]'
