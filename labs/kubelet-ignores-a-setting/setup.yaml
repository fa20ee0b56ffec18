apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubelet-ignores-a-setting
  description: The kubelet of a worker is silent. Its script adds the reasons.
spec:
  cluster: {nodes: 2}
  steps:
  - sleep: 5m
  - node: {stop: node-1}
  - sleep: 3m
  - assert: {object: node/node-1, condition: Ready=Unknown}
