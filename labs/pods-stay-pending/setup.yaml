apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: pods-stay-pending
  description: One Deployment requests whole CPUs instead of millicores; another selects a label that no node has.
spec:
  cluster:
    nodePools:
    - {name: general, count: 1, labels: {disk: hdd}}
    - {name: fast, count: 1, labels: {disk: ssd}}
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
            containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: "{{cpu}}"}}}]
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache, namespace: {{ns}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            nodeSelector: {disktype: ssd}
            containers: [{name: redis, image: "redis:7.4"}]
  - sleep: 12m
  - assert: {objects: pods, namespace: {{ns}}, condition: PodScheduled=False, count: 2}
