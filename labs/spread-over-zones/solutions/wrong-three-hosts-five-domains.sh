# Picks one node per zone, and also spreads over hosts with minDomains 5.
kubectl patch deployment {{app}} -p 'spec: {strategy: {type: Recreate, rollingUpdate: null},
  template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{
  matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [fast-1, plain-1, plain-2]}]}]}}},
  topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1,
  whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: {{app}}}}},
  {topologyKey: kubernetes.io/hostname, maxSkew: 1, minDomains: 5, whenUnsatisfiable: DoNotSchedule,
  labelSelector: {matchLabels: {app: {{app}}}}}]}}}'
