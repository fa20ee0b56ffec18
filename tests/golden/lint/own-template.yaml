# expect: KL211 14:21 Deployment selector is app=web, its own template is labelled app=webs
# meant: the two must match
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata: {name: x}
spec:
  steps:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: webs}}, spec: {containers: [{name: a, image: nginx}]}}
  - assert: {object: node/node-1, condition: Ready}
