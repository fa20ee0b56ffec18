apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: images-need-approval
  description: A cluster as kubeadm makes it.
spec:
  cluster: {nodes: 1}
  steps:
  - sleep: 1m
  - assert: {object: serviceaccount/default/default}
