apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: certificates-have-expired
  description: A working cluster. The script on its node lets the certificates expire.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{{app}}"}
      spec:
        selector: {matchLabels: {app: "{{app}}"}}
        template:
          metadata: {labels: {app: "{{app}}"}}
          spec:
            containers: [{name: web, image: "nginx:1.27"}]
  - sleep: 3m
  - assert: {object: "deployment/default/{{app}}", shows: {READY: 1/1}}
