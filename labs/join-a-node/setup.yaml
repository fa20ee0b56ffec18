apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: join-a-node
  description: A cluster with two workers. The scripts take one of them out.
spec:
  cluster: {nodes: 2}
  steps:
  - sleep: 3m
  - assert: {object: node/node-1, condition: Ready}
