apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-preemption
  description: An empty cluster for experiments.
spec:
  cluster: {nodes: 3}
  steps:
  - sleep: 1m
  - assert: {objects: nodes, condition: Ready, count: 3}
