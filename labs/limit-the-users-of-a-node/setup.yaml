apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: limit-the-users-of-a-node
  description: One node. Its script adds users.
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 1m
  - assert: {object: node/node-1, condition: Ready}
