# Picks one node in each zone and allows one replica on each, so a fourth does not fit.
kubectl patch deployment {{app}} -p '
spec:
  strategy: {type: Recreate, rollingUpdate: null}
  template:
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [fast-1, plain-1, plain-2]}]
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{app}}}}}'
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"{{app}}"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
