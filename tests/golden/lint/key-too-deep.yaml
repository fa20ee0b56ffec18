# expect: KL101 9:5 unknown key "seed" in cluster
# meant: this key belongs in spec, at an outer level
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  cluster:
    nodes: 3
    seed: 7
  steps:
  - assert: {object: node/node-1, condition: Ready}
