# Leaves a nightly copy of the application, which can run on general-1.
kubectl describe node big-1
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
kubectl -n {{ns}} create cronjob trial --image=acme/{{app}}:2.1 --schedule='0 3 * * *'
