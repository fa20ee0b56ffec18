# Gives only a limit, which is then reserved, and asks for the SSD with node affinity.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/resources, value: {limits: {cpu: "0.{{cpu}}"}}}'
kubectl -n {{ns}} patch deployment cache -p '
spec:
  template:
    spec:
      nodeSelector: null
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]'
