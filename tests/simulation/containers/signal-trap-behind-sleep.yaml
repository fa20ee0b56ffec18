apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: signal-trap-behind-sleep
  description: A trap does not run while the shell waits for a command in the foreground.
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
            command: [sh, -c]
            args: ['trap "echo bye; exit 0" TERM; echo hello; while true; do sleep 600; done']
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - delete: {object: pod/default/app}
  - sleep: 20s
  - assert: {logs: {pod: app, equals: hello}}
  - wait: {object: pod/default/app, absent: true, notBefore: 8s, within: 20s}
