apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: add-a-control-plane-node
  description: A cluster with two workers. A script takes one of them out.
spec:
  cluster: {nodes: 2}
  steps:
  - sleep: 3m
  - assert: {object: node/node-1, condition: Ready}
