apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: deploy-and-expose
  description: An empty cluster.
spec:
  cluster: {nodes: 2}
  steps:
  - assert: {objects: deployments, namespace: "*", count: 0}
