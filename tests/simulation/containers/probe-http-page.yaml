apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-http-page
  description: An HTTP probe gets 404 until its page exists, and nginx logs each try.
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
        spec:
          containers: [{name: nginx, image: "nginx:1.27", readinessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 3}}]
  - wait: {object: pod/default/web, event: {reason: Unhealthy, message: "HTTP probe failed with statuscode: 404"}, within: 60s}
  - exec-in: {pod: web, command: [sh, -c, "echo ok > /usr/share/nginx/html/healthz"]}
  - wait: {object: pod/default/web, condition: Ready, within: 10s}
  - assert: {logs: {pod: web, contains: ['"GET /healthz HTTP/1.1" 404', '"GET /healthz HTTP/1.1" 200', kube-probe/]}}
