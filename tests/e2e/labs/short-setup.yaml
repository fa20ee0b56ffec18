# Replaces handover/setup.yaml in tests that need no pods with a past, so that the lab starts sooner.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: handover}
spec:
  cluster: {nodes: 2}
  steps:
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: paint}}
