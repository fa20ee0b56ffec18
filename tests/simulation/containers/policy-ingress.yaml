apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: policy-ingress
  description: A policy lets only pods with a label in; the others wait in vain.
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
  - apply:
      inline:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: guard}
        spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {access: granted}}}]}]}
  - wait: {reaches: {pod: client, to: "web:80", blocked: true, reason: guard}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, -T, "2", web], exitCode: 1, stderr: {contains: download timed out}}
  - assert: {logs: {pod: web, lacks: GET /}}
  - patch: {object: pod/default/client, with: {metadata: {labels: {access: granted}}}}
  - wait: {reaches: {pod: client, to: "web:80"}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, -T, "2", web], stdout: {contains: nginx}}
