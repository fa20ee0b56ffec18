apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: take-inventory
  description: A few healthy objects to ask about.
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
        replicas: {{replicas}}
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: web, image: "nginx:1.27"}]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: cache, namespace: {{ns}}, labels: {app: cache, tier: data, team: {{ns}}}}
      spec:
        containers: [{name: redis, image: "redis:{{redis}}"}, {name: exporter, image: "acme/exporter:1.3"}]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: {{app}}-legacy, namespace: {{ns}}, labels: {app: legacy}}
      spec:
        containers: [{name: web, image: "httpd:2.4"}]
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: partner, namespace: {{ns}}}
      stringData: {user: {{app}}, token: maple-{{pin}}}
  - sleep: 10m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: {{replicas}}/{{replicas}}}}
