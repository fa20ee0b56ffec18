# expect: KL107 8:33 "count" requires "objects"
# meant: use "objects" with the kind to count, instead of "object"
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - wait: {object: node/node-1, count: 3, within: 3s}
