# expect: KL101 8:3 unknown key "realTimings" in spec
# meant: this key belongs in cluster, at a deeper level
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  cluster: {realTimings: {node-monitor-period: 1s}}
  realTimings: {node-monitor-period: 1s}
  steps:
  - assert: {object: node/node-1, condition: Ready}
