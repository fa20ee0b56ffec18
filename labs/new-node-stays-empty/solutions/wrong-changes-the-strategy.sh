# Also has all pods stopped at each rollout, which is no rule for where they run.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  strategy: {type: Recreate, rollingUpdate: null}
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
