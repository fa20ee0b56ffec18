# Marks big-1 with an annotation, then sets the rules.
kubectl annotate node big-1 team={{ns}}
kubectl describe node big-1
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
