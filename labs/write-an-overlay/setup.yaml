apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: write-an-overlay
  description: The namespace for production is empty.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: production}}
  - sleep: 1m
  - assert: {object: serviceaccount/production/default}
