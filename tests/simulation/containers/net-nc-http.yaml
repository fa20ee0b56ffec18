apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-nc-http
  description: A loop around nc is a web server.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: mock, labels: {app: mock}}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["while true; do printf 'HTTP/1.1 200 OK\\r\\nContent-Length: 4\\r\\n\\r\\npong' | nc -l -p 8080; done"]
      - {apiVersion: v1, kind: Service, metadata: {name: mock}, spec: {selector: {app: mock}, ports: [{port: 8080}]}}
  - wait: {reachable: {service: mock}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - exec-in: {pod: client, command: [wget, -qO-, "mock:8080/ping"], stdout: {equals: pong}}
  - wait: {logs: {pod: mock, contains: GET /ping HTTP/1.1}, within: 5s}
