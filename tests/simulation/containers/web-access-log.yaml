apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-access-log
  description: A request through a Service shows in the log of nginx.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {app: web}}
        spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {reachable: {service: web}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - exec-in: {pod: client, command: [wget, -qO-, web], stdout: {contains: "Welcome to nginx!"}}
  - exec-in:
      pod: client
      command: [wget, -qO-, "http://web/none"]
      exitCode: 1
      stderr: {contains: "server returned error: HTTP/1.1 404 Not Found"}
  - assert: {logs: {pod: web, contains: ['"GET / HTTP/1.1" 200 615 "-" "Wget"', '"GET /none HTTP/1.1" 404']}}
