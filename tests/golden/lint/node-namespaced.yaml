# expect: KL210 7:75 a Namespace is cluster-scoped
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply: {inline: {apiVersion: v1, kind: Namespace, metadata: {name: a, namespace: b}}}
  - assert: {object: node/node-1, condition: Ready}
