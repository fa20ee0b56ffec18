apiVersion: v1
kind: Pod
metadata: {name: search}
spec:
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 1
        preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}
  containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: "1", memory: 1Gi}}}]
