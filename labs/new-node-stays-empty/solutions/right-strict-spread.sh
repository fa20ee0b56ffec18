# Uses a strict spread constraint, which rules out the nodes that lack its label.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      topologySpreadConstraints:
      - {topologyKey: size, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: {{app}}}}}'
