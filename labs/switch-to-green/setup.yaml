apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: switch-to-green
  description: A Service whose selector would also match a copy of its Deployment.
spec:
  cluster: {nodes: 2}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{{app}}-blue", namespace: "{{ns}}"}
      spec:
        replicas: 3
        selector: {matchLabels: {app: "{{app}}", colour: blue}}
        template:
          metadata: {labels: {app: "{{app}}", colour: blue}}
          spec:
            containers:
            - name: web
              image: nginx:1.26
              readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}
    - apiVersion: v1
      kind: Service
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec: {selector: {app: "{{app}}"}, ports: [{port: 80}]}
  - sleep: 20m
  - assert: {noDowntime: {service: "{{ns}}/{{app}}", minReady: 3}}
