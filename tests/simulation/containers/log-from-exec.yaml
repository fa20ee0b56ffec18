apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-from-exec
  description: What a command of exec prints is not in the log, unless it writes to the output of process 1.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: box, labels: {app: box}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/box, condition: Ready, within: 60s}
  - exec-in: {pod: box, command: [echo, private], stdout: {equals: private}}
  - exec-in: {pod: box, command: [sh, -c, "echo public > /proc/1/fd/1"], stdout: {equals: ""}}
  - wait: {logs: {pod: box, equals: public}, within: 5s}
