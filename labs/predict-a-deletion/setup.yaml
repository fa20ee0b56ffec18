apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-deletion
  description: An empty cluster for experiments.
spec:
  cluster: {nodes: 1}
  steps:
  - assert: {objects: pods, count: 0}
