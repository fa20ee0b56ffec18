# expect: KL203 18:15 Deployment has no field "replicas" in spec.template.spec
# meant: this field belongs in spec, at an outer level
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
          template:
            metadata: {labels: {app: web}}
            spec:
              replicas: 3
              containers: [{name: a, image: nginx}]
  - assert: {object: node/node-1, condition: Ready}
