apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: hook-post-start
  description: A postStart hook writes a file; its output is not in the log.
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
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sleep, "3600"]
            lifecycle: {postStart: {exec: {command: [sh, -c, "echo warmed | tee /tmp/state"]}}}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, command: [cat, /tmp/state], stdout: {equals: warmed}}
  - assert: {logs: {pod: app, equals: ""}}
