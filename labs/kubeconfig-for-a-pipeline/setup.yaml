apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubeconfig-for-a-pipeline
  description: A pipeline needs credentials for one Deployment.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ledger, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: ledger}}
        template:
          metadata: {labels: {app: ledger}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - sleep: 5m
  - assert: {objects: pods, namespace: "{{ns}}", condition: Ready, count: 2}
