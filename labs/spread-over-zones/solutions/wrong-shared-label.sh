# Selects by a label that the pod of another application has too.
kubectl patch deployment {{app}} -p '
spec:
  template:
    metadata: {labels: {tier: web}}
    spec:
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {tier: web}}'
kubectl rollout status deployment {{app}} --timeout=2m
kubectl run blog --image=nginx:1.27 --labels=app=blog,tier=web
