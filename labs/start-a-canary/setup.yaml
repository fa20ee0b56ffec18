apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: start-a-canary
  description: Ten pods behind a Service use up the quota of their namespace.
spec:
  cluster: {nodes: 2}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - {apiVersion: v1, kind: ResourceQuota, metadata: {name: pods, namespace: "{{ns}}"}, spec: {hard: {pods: "10"}}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec:
        replicas: 10
        selector: {matchLabels: {app: "{{app}}", tier: web, track: stable}}
        template:
          metadata: {labels: {app: "{{app}}", tier: web, track: stable}}
          spec: {containers: [{name: web, image: "nginx:1.26"}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec: {selector: {app: "{{app}}", tier: web}, ports: [{port: 80}]}
  - sleep: 20m
  - assert: {noDowntime: {service: "{{ns}}/{{app}}", minReady: 10}}
