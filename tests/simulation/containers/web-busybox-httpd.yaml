apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-busybox-httpd
  description: The web server of busybox stands behind a named port.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: tiny, labels: {app: tiny}}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["mkdir /www; echo small > /www/index.html; httpd -f -p 8080 -h /www"]
            ports: [{name: http, containerPort: 8080}]
      - {apiVersion: v1, kind: Service, metadata: {name: tiny}, spec: {selector: {app: tiny}, ports: [{port: 80, targetPort: http}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - wait: {reaches: {pod: client, to: "tiny:80"}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, tiny], stdout: {equals: small}}
