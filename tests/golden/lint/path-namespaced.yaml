# expect: KL210 8:20 a Node is cluster-scoped
# meant: node/node-1
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - wait: {object: node/default/node-1, condition: Ready, within: 5s}
