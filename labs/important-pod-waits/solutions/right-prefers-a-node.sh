# Also has a preference for nodes, which excludes none.
kubectl create priorityclass urgent --value=2000
kubectl patch deployment {{app}} -p '
spec:
  template:
    spec:
      priorityClassName: urgent
      affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}'
