apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: storage-on-demand
  description: An application keeps its files in an emptyDir.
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
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: app, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
            volumes: [{name: data, emptyDir: {}}]
  - wait: {object: deployment/{{ns}}/{{app}}, shows: {READY: 1/1}, within: 2m}
