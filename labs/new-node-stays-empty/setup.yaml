apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: new-node-stays-empty
  description: A Deployment neither tolerates the taint of its node nor asks for that node.
spec:
  cluster:
    nodePools:
    - {name: general, count: 1, capacity: {cpu: 2}}
    - {name: big, count: 1, capacity: {cpu: 16}, labels: {size: big}, taints: [{key: team, value: {{ns}}, effect: NoSchedule}]}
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
            containers: [{name: app, image: "acme/{{app}}:2.1", resources: {requests: {cpu: 1500m}}}]
  - sleep: 9m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: 1/2}}
