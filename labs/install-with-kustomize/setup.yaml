apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: install-with-kustomize
  description: One node has a taint, and the vendor's registry cannot be reached.
spec:
  cluster:
    nodes: 2
    nodePools:
    - {name: storage, count: 1, taints: [{key: dedicated, value: storage, effect: NoSchedule}]}
    behaviours:
    - {image: "vendor.example.org/*", pull: denied}
  steps:
  - sleep: 1m
  - assert: {objects: nodes, condition: Ready, count: 3}
