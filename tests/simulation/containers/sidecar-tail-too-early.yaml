apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-tail-too-early
  description: With a small f, tail fails while the file is missing.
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
          - {name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: logs, mountPath: /logs}]}
          - name: logger
            image: "busybox:1.36"
            command: [sh, -c]
            args: [tail -f /logs/app.log]
            volumeMounts: [{name: logs, mountPath: /logs}]
          volumes: [{name: logs, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {STATUS: CrashLoopBackOff, READY: 1/2}, within: 3m}
  - wait: {object: pod/default/app, event: {reason: BackOff}, within: 60s}
  - assert: {logs: {pod: app, container: logger, contains: "tail: can't open '/logs/app.log': No such file or directory"}}
  - exec-in: {pod: app, command: [sh, -c, "echo here > /logs/app.log"]}
  - wait: {logs: {pod: app, container: logger, equals: here}, within: 3m}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
