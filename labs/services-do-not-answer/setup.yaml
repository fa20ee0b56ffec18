apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: services-do-not-answer
  description: One Service selects no pod; another sends to a port where nothing is listening.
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
        replicas: 2
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}]
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: orders, namespace: {{ns}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: orders}}
        template:
          metadata: {labels: {app: orders}}
          spec:
            containers: [{name: api, image: "acme/orders:2.0", ports: [{name: http, containerPort: {{port}}}]}]
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec: {selector: {app: {{app}}-web}, ports: [{port: 80}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: orders, namespace: {{ns}}}
      spec: {selector: {app: orders}, ports: [{port: 80}]}
  - sleep: 20m
  - assert: {objects: pods, namespace: {{ns}}, condition: Ready, count: 3}
  - assert: {reaches: {namespace: {{ns}}, to: "orders:80", blocked: true}}
