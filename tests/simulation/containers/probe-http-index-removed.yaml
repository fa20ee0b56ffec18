apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-http-index-removed
  description: Without its index page nginx answers 403; the restart brings the page back.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec: {containers: [{name: nginx, image: "nginx:1.27", livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 3}}]}
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - exec-in: {pod: web, command: [rm, /usr/share/nginx/html/index.html]}
  - wait: {object: pod/default/web, event: {reason: Unhealthy, message: "statuscode: 403"}, within: 60s}
  - wait: {object: pod/default/web, shows: {RESTARTS: 1, READY: 1/1}, within: 60s}
  - exec-in: {pod: web, command: [ls, /usr/share/nginx/html], stdout: {equals: "50x.html\nindex.html"}}
