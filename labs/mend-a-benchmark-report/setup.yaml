apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: mend-a-benchmark-report
  description: A cluster as kubeadm makes it. The scripts of its nodes weaken it.
spec:
  cluster: {nodes: 2}
  steps:
  - sleep: 5m
  - assert: {objects: nodes, condition: Ready, count: 3}
