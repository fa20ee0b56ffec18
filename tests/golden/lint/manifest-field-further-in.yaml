# expect: KL203 15:11 Deployment has no field "containers" in spec
# meant: this field belongs in spec.template.spec, at a deeper level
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
          containers: [{name: a, image: nginx}]
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: a, image: nginx}]}
  - assert: {object: node/node-1, condition: Ready}
