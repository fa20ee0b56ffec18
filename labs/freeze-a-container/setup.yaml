apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: freeze-a-container
  description: The page of a privileged web server was overwritten.
spec:
  cluster: {nodes: 1}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: "{{app}}"}}
        template:
          metadata: {labels: {app: "{{app}}"}}
          spec:
            containers:
            - name: web
              image: nginx:1.27
              securityContext: {privileged: true}
              readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}
  - sleep: 10m
  - exec-in:
      namespace: "{{ns}}"
      selector: app={{app}}
      command: [sh, -c, echo This site has a new owner. > /usr/share/nginx/html/index.html]
  - sleep: 5m
  - assert: {object: "deployment/{{ns}}/{{app}}", condition: Available}
