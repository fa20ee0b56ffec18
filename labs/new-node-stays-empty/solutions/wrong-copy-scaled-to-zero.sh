# Scales a trial copy to zero instead of deleting it.
kubectl -n {{ns}} create deployment trial --image=acme/{{app}}:2.1
kubectl -n {{ns}} scale deployment trial --replicas=0
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
