apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: predict-failing-probes
  description: An empty cluster for experiments.
spec:
  cluster: {nodes: 1}
  steps:
  - wait: {objects: nodes, condition: Ready, matches: {spec: {taints: null}}, count: 1, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - assert: {objects: pods, count: 0}
