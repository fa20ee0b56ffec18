apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: set-up-a-cluster
  description: A cluster, which the scripts on its nodes take apart.
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 1m
  - assert: {object: node/node-1, condition: Ready}
