apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-lost-node
  description: An empty cluster for experiments.
spec:
  cluster: {nodes: 2}
  steps:
  - assert: {objects: pods, count: 0}
