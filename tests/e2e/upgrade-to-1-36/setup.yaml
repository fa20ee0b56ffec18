apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: upgrade-to-1-36}
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 1m
