apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: setup}
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 10s
