apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-rotation
  description: With a capital F, tail follows the name when the file is rotated.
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
            args: ["cd /logs; echo before > app.log; sleep 15; mv app.log app.log.1; echo after > app.log; sleep 3600"]
            volumeMounts: [{name: logs, mountPath: /logs}]
          - name: logger
            image: "busybox:1.36"
            command: [sh, -c]
            args: [tail -F /logs/app.log]
            volumeMounts: [{name: logs, mountPath: /logs}]
          volumes: [{name: logs, emptyDir: {}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {logs: {pod: app, container: logger, contains: ["before\n", "after\n"]}, within: 30s}
