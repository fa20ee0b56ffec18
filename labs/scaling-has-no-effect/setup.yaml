apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: scaling-has-no-effect
  description: A working cluster. The script on its node then gives the controller manager a wrong path.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: web, image: "nginx:1.27"}]
  - sleep: 3m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: 1/1}}
