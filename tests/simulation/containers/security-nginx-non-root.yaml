apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: security-nginx-non-root
  description: The usual image of nginx cannot run as another user.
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
        spec: {containers: [{name: nginx, image: "nginx:1.27", securityContext: {runAsUser: 1000}}]}
  - wait: {object: pod/default/web, event: {reason: BackOff}, within: 60s}
  - assert: {logs: {pod: web, contains: "(13: Permission denied)"}}
