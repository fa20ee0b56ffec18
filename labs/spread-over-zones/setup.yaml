apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: spread-over-zones
  description: All replicas prefer the nodes with an SSD, which are in one zone.
spec:
  cluster:
    nodePools:
    - {name: fast, count: 3, zones: [a], labels: {disk: ssd}}
    - {name: plain, count: 2, zones: [b, c]}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}}
      spec:
        replicas: 3
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - {weight: 100, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}
            containers: [{name: main, image: "nginx:1.27"}]
  - sleep: 10m
  - assert: {placement: {selector: app={{app}}, "on": {zone: a}}}
