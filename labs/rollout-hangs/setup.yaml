apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: rollout-hangs
  description: A rolling update needs an extra pod, for which the node has no room.
spec:
  cluster:
    nodePools: [{name: worker, count: 1, capacity: {cpu: 2}}]
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        replicas: 2
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: app, image: "acme/{{app}}:{{major}}.0", resources: {requests: {cpu: 800m}}}]
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec: {selector: {app: {{app}}}, ports: [{port: 80}]}
  - sleep: 8m
  - patch: {object: deployment/{{ns}}/{{app}}, with: {spec: {template: {spec: {containers: [{name: app, image: "acme/{{app}}:{{major}}.1"}]}}}}}
  - sleep: 12m
  - assert: {object: deployment/{{ns}}/{{app}}, condition: Progressing=False, shows: {READY: 2/2}}
