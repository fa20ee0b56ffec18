# Also lets the running pods tolerate every taint.
kubectl describe node big-1
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl -n {{ns}} get pods --field-selector spec.nodeName=big-1 -o name | xargs kubectl -n {{ns}} patch --type json \
  -p '[{"op": "add", "path": "/spec/tolerations/-", "value": {"operator": "Exists"} }]'
