# expect: KL001 7:12 invalid YAML: the referenced anchor is not defined
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - sleep: *nothing
