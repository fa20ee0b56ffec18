apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: turn-on-the-audit-log
  description: A cluster as kubeadm makes it, without an audit log.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - sleep: 1m
  - assert: {object: "serviceaccount/{{ns}}/default"}
