# Keeps the selector of an example. Without the preference for SSDs, the pods may still spread by luck.
kubectl patch deployment {{app}} -p '
spec:
  template:
    spec:
      affinity: null
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {foo: bar}}'
