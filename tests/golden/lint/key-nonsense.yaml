# expect: KL101 9:26 unknown key "colour" in a node step
# meant: valid keys: start, stop
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - sleep: 1s
  - node: {stop: node-1, colour: red}
