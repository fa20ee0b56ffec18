apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-a-lost-node
  description: An empty cluster for experiments.
spec:
  cluster: {nodes: 2}
  steps:
  - wait: {objects: nodes, condition: Ready, matches: {spec: {taints: null}}, count: 2, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - assert: {objects: pods, count: 0}
