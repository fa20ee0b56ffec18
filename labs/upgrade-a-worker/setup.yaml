apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: upgrade-a-worker
  description: An application runs on node-1, whose script then installs older packages.
spec:
  cluster: {nodes: 2}
  steps:
  - patch: {object: node/node-2, with: {spec: {unschedulable: true}}}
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
  - patch: {object: node/node-2, with: {spec: {unschedulable: false}}}
  - assert: {object: "deployment/default/{{app}}", shows: {READY: 1/1}}
