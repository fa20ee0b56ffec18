# expect: KL001 7:1 invalid YAML: end of sequence flow not found
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps: [{sleep: 1s}
