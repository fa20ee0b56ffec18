# expect: KL306 9:5 the step "exec" works only in real time, but "times" also declares virtual
# meant: times: [real]
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  times: [virtual]
  steps:
  - exec: {command: ["true"], within: 5s}
