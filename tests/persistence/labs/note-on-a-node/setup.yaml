apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: setup}
spec:
  cluster: {nodes: 1}
  steps:
  - wait: {object: node/node-1, condition: Ready, within: 1m}
