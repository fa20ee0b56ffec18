# expect: KL217 7:120 the API server rejects spec.containers[1].name of a Pod: Duplicate value: "a"
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: b}, {name: a, image: c}]}}}
  - assert: {object: node/node-1, condition: Ready}
