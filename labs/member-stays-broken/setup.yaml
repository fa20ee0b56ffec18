apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: member-stays-broken
  description: An ordered StatefulSet waits for a pod of a revision that was taken back.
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
        replicas: 3
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: main, image: "nginx:1.26"}]
  - sleep: 5m
  - patch: {object: statefulset/{{ns}}/{{app}}, with: {spec: {template: {spec: {containers: [{name: main, image: "nginx:1.277"}]}}}}}
  - sleep: 5m
  - patch: {object: statefulset/{{ns}}/{{app}}, with: {spec: {template: {spec: {containers: [{name: main, image: "nginx:1.26"}]}}}}}
  - sleep: 10m
  - assert: {object: statefulset/{{ns}}/{{app}}, shows: {READY: 2/3}}
