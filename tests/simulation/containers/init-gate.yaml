apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-gate
  description: An init container waits until somebody creates a file in it.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          initContainers:
          - {name: gate, image: "busybox:1.36", command: [sh, -c], args: ["echo holding; while [ ! -e /tmp/go ]; do sleep 2; done"]}
          containers: [{name: nginx, image: "nginx:1.27"}]
  - sleep: 30s
  - wait: {object: pod/default/app, shows: {STATUS: "Init:0/1"}, within: 60s}
  - assert: {logs: {pod: app, container: gate, equals: holding}}
  - exec-in: {pod: app, container: gate, command: [touch, /tmp/go]}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
