apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: server-never-comes-up
  description: A liveness probe kills a server before it has finished starting.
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
        replicas: 1
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: web
              image: "nginx:1.27"
              command: [sh, -c, "echo loading the index; sleep 6; echo index loaded; exec nginx -g 'daemon off;'"]
              livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1, failureThreshold: 2}
              readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}
  - sleep: 10m
  - assert: {objects: pods, namespace: {{ns}}, shows: {READY: 0/1, RESTARTS: {$gte: 4}}, count: 1}
