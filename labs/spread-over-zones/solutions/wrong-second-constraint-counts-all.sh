# Adds a constraint for the nodes, which counts the pods of every application.
kubectl patch deployment {{app}} -p '
spec: {template: {spec: {topologySpreadConstraints: [
  {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule,
    labelSelector: {matchLabels: {app: {{app}}}}, matchLabelKeys: [pod-template-hash]},
  {topologyKey: kubernetes.io/hostname, maxSkew: 2, whenUnsatisfiable: DoNotSchedule,
    labelSelector: {matchExpressions: [{key: app, operator: Exists}]}}]}}}'
