apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: node-is-not-ready
  description: The kubelet stops on the only node where an application can run.
spec:
  cluster: {nodes: 3}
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
            nodeSelector: {kubernetes.io/hostname: {{node}}}
            containers: [{name: app, image: "acme/{{app}}:4.0"}]
  - sleep: 3m
  - node: {stop: {{node}}}
  - sleep: 10m
  - assert: {object: node/{{node}}, condition: Ready=Unknown}
  - assert: {objects: pods, namespace: {{ns}}, shows: {STATUS: Terminating}, count: 1}
