apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: deploy-and-expose
  description: An empty cluster.
spec:
  cluster: {nodes: 2}
  steps:
  - wait: {objects: nodes, condition: Ready, matches: {spec: {taints: null}}, count: 2, within: 60s}
  - wait: {object: serviceaccount/default/default, within: 60s}
  - assert: {objects: deployments, namespace: "*", count: 0}
