apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: review-before-release
  description: The Secret for an application that is not released yet.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: "{{password}}"}}
  - sleep: 1m
  - assert: {object: secret/default/db}
