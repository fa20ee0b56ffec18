# Writes two terms where both were meant to hold. One is enough, and general-1 meets the second.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions: [{key: size, operator: In, values: [big]}]
            - matchExpressions: [{key: kubernetes.io/os, operator: In, values: [linux]}]'
