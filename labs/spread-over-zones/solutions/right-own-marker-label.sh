# Counts the pods that have a label key of this application.
kubectl patch deployment {{app}} -p 'spec: {strategy: {type: Recreate, rollingUpdate: null},
  template: {metadata: {labels: {spread.example.com/{{app}}: member}},
  spec: {topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1,
  whenUnsatisfiable: DoNotSchedule, labelSelector: {matchExpressions: [{key: spread.example.com/{{app}},
  operator: Exists}]}}]}}}'
