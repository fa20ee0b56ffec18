apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: web-port-in-use
  description: Two containers of a pod cannot listen on the same port.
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
          containers:
          - {name: first, image: "nginx:1.27"}
          - {name: second, image: "nginx:1.27", command: [sh, -c], args: ['sleep 3; exec nginx -g "daemon off;"']}
  - wait: {object: pod/default/web, event: {reason: BackOff}, within: 60s}
  - wait: {logs: {pod: web, container: second, contains: "bind() to 0.0.0.0:80 failed (98: Address already in use)"}, within: 10s}
