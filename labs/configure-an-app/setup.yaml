apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: configure-an-app
  description: A Deployment runs as root, without any settings.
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
            terminationGracePeriodSeconds: 1
            containers: [{name: app, image: "busybox:1.36", command: [sleep, infinity]}]
  - sleep: 5m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: 1/1}}
