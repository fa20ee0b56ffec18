apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: verify-the-programs
  description: One node. Its script makes the downloads.
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 1m
  - assert: {object: node/node-1, condition: Ready}
