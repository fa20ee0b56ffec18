# expect: KL003 10:1 more than one document in a scenario file
# meant: put each scenario into its own file
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - assert: {object: node/node-1, condition: Ready}
---
kind: Scenario
