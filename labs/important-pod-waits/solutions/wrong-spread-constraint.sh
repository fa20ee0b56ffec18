# Also adds a spread constraint, which excludes the nodes without a certain label.
kubectl label node node-1 pool=urgent
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '
spec: {template: {spec: {priorityClassName: urgent,
  topologySpreadConstraints: [{topologyKey: pool, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}}}'
