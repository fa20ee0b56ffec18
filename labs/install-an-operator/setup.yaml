apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: install-an-operator
  description: A team's namespace, and no operator yet.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - sleep: 1m
  - assert: {objects: crds, count: 0}
