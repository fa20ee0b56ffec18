apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: members-cannot-find-each-other
  description: The Service that a StatefulSet names does not exist.
spec:
  cluster: {nodes: 2}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 2
        serviceName: {{peers}}
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: main, image: "nginx:1.26"}]
  - apply: {apiVersion: v1, kind: Service, metadata: {name: {{app}}, namespace: {{ns}}}, spec: {selector: {app: {{app}}}, ports: [{port: 80}]}}
  - sleep: 10m
  - assert: {object: statefulset/{{ns}}/{{app}}, shows: {READY: 2/2}}
