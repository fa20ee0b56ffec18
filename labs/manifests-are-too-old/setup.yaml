apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: manifests-are-too-old
  description: An application runs without the objects whose API versions are gone.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec:
        replicas: 2
        selector: {matchLabels: {app: "{{app}}"}}
        template:
          metadata: {labels: {app: "{{app}}"}}
          spec: {containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: 100m}}}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec: {selector: {app: "{{app}}"}, ports: [{name: http, port: 8080, targetPort: 80}]}
  - sleep: 10m
  - assert: {reaches: {namespace: "{{ns}}", to: "{{app}}:8080"}}
