# Sets minDomains to the number of nodes, so that no zone may ever have a second replica.
kubectl patch deployment {{app}} -p '
spec: {template: {spec: {topologySpreadConstraints: [{
  topologyKey: topology.kubernetes.io/zone, maxSkew: 1, minDomains: 5, whenUnsatisfiable: DoNotSchedule,
  labelSelector: {matchLabels: {app: {{app}}}}, matchLabelKeys: [pod-template-hash]}]}}}'
