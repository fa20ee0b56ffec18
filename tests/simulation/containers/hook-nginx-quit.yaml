apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: hook-nginx-quit
  description: A preStop hook asks nginx to quit.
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
          containers: [{name: nginx, image: "nginx:1.27", lifecycle: {preStop: {exec: {command: [sh, -c, "sleep 3; nginx -s quit"]}}}}]
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - delete: {object: pod/default/web}
  - wait: {object: pod/default/web, absent: true, notBefore: 3s, within: 10s}
  - wait: {object: pod/default/web, event: {reason: Killing}, within: 60s}
