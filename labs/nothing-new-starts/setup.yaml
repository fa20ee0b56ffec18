apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: nothing-new-starts
  description: The scheduler dies; then a Deployment is scaled up.
spec:
  cluster: {nodes: 2}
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
            containers: [{name: web, image: "nginx:1.27"}]
  - sleep: 5m
  - component: {kill: scheduler}
  - sleep: 2m
  - scale: {object: deployment/{{ns}}/{{app}}, replicas: {{replicas}}}
  - sleep: 8m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: 1/{{replicas}}}}
