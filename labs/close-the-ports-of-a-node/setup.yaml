apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: close-the-ports-of-a-node
  description: A node port and a host port. The node's script adds a listener.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: admin, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: admin}}
        template:
          metadata: {labels: {app: admin}}
          spec: {containers: [{name: web, image: "nginx:1.27"}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: admin, namespace: "{{ns}}"}
      spec: {type: NodePort, selector: {app: admin}, ports: [{port: 80, nodePort: {{node}}}]}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers: [{name: redis, image: "redis:7.4", ports: [{containerPort: 6379, hostPort: {{host}}}]}]
    - apiVersion: v1
      kind: Service
      metadata: {name: cache, namespace: "{{ns}}"}
      spec: {selector: {app: cache}, ports: [{port: 6379}]}
  - sleep: 10m
  - assert: {reaches: {to: "172.18.0.1:{{node}}"}}
  - assert: {reaches: {to: "172.18.0.1:{{host}}"}}
