# Selects the pods with an expression, and removes the old ones first, so that they are not counted.
kubectl scale deployment {{app}} --replicas=0
while [ -n "$(kubectl get pods -o name)" ]; do sleep 0.2; done
kubectl patch deployment {{app}} -p '
spec:
  replicas: 3
  template:
    spec:
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchExpressions: [{key: app, operator: In, values: [{{app}}]}]}'
