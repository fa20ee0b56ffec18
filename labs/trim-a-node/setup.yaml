apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: trim-a-node
  description: One node. Its script adds services.
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 1m
  - assert: {object: node/node-1, condition: Ready}
