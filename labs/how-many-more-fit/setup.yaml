apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: how-many-more-fit
  description: Memory limits the replicas, and a part of the free memory is in pieces that are too small.
spec:
  cluster:
    nodePools:
    - {name: small, count: 2, capacity: {memory: 5Gi}}
    - {name: large, count: 1, capacity: {memory: 14Gi}}
    - {name: gpu, count: 1, taints: [{key: gpu, effect: NoSchedule}]}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}}
      spec:
        replicas: 2
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 250m, memory: 3Gi}}}]
  - sleep: 10m
  - assert: {objects: pods, condition: Ready, count: 2}
