apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: namespace-does-not-go-away
  description: A finalizer that nobody removes holds a ConfigMap, and with it the namespace.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{held}}, namespace: {{ns}}, finalizers: [example.com/backup]}
      data: {source: test data}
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
            containers: [{name: web, image: "nginx:1.27"}]
  - sleep: 5m
  - delete: {object: namespace/{{ns}}}
  - sleep: 5m
  - assert: {object: namespace/{{ns}}, condition: NamespaceFinalizersRemaining}
