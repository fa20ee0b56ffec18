# expect: KL101 6:1 unknown key "status" in a scenario
# meant: valid keys: apiVersion, kind, metadata, spec
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
status: {}
spec:
  steps:
  - assert: {object: node/node-1, condition: Ready}
