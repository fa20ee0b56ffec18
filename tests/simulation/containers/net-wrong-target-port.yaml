apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-wrong-target-port
  description: A Service with the wrong target port has endpoints, but connections are refused.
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
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}}
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - exec-in: {pod: client, command: [wget, -qO-, -T, "2", web], exitCode: 1, stderr: {contains: Connection refused}}
  - wait: {reaches: {pod: client, to: "web:80", blocked: true, reason: "8080"}, within: 30s}
  - patch: {object: service/default/web, with: {spec: {ports: [{port: 80, targetPort: 80}]}}}
  - wait: {reaches: {pod: client, to: "web:80"}, within: 30s}
