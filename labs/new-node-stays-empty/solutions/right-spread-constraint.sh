# Also adds a soft spread constraint, which is a rule for where pods run too.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway,
         labelSelector: {matchLabels: {app: {{app}} }}}'
