apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: containers-do-not-start
  description: One Deployment has a typo in its image; another names a key that its ConfigMap lacks.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: {{ns}}}
      data: {database-host: {{database}}, log-level: info}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: {{ns}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: "{{typo}}"}]
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: {{ns}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            containers:
            - name: api
              image: "acme/api:3.2"
              env: [{name: DB_HOST, valueFrom: {configMapKeyRef: {name: settings, key: db-host}}}]
  - sleep: 8m
  - assert: {object: deployment/{{ns}}/web, shows: {READY: 0/1}}
  - assert: {objects: pods, namespace: {{ns}}, shows: {STATUS: CreateContainerConfigError}, count: 1}
