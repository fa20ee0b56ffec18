apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: release-went-wrong
  description: Two bad revisions follow the last good one, and the strategy Recreate would make a rollback an outage.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}, annotations: {kubernetes.io/change-cause: first release}}
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: app, image: "acme/{{app}}:1.0", env: [{name: PRICE_RULES, value: classic}]}]
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec: {selector: {app: {{app}}}, ports: [{port: 80}]}
  - sleep: 5m
  - patch:
      object: deployment/{{ns}}/{{app}}
      with:
        metadata: {annotations: {kubernetes.io/change-cause: close a security hole}}
        spec: {template: {spec: {containers: [{name: app, image: "acme/{{app}}:1.1"}]}}}
  - sleep: 5m
  - patch:
      object: deployment/{{ns}}/{{app}}
      with:
        metadata: {annotations: {kubernetes.io/change-cause: introduce {{feature}}}}
        spec: {template: {spec: {containers: [{name: app, image: "acme/{{app}}:1.2", env: [{name: PRICE_RULES, value: {{feature}}}]}]}}}
  - sleep: 5m
  - patch:
      object: deployment/{{ns}}/{{app}}
      with:
        metadata: {annotations: {kubernetes.io/change-cause: new logo}}
        spec: {template: {spec: {containers: [{name: app, image: "acme/{{app}}:1.3"}]}}}
  - sleep: 5m
  - assert: {object: deployment/{{ns}}/{{app}}, shows: {READY: 2/2}}
