apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: schedule-a-backup
  description: An empty namespace.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - assert: {objects: cronjobs, namespace: {{ns}}, count: 0}
