# expect: KL207 9:47 Pod has no field "phase"
# meant: this field belongs in status, at a deeper level
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: a, image: nginx}]}}
  - wait: {object: pod/default/web, matches: {phase: Running}, within: 5s}
