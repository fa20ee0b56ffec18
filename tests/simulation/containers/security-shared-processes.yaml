apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: security-shared-processes
  description: With a shared process namespace, a sidecar can signal the application.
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
          shareProcessNamespace: true
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['trap "echo reloaded" HUP; echo $$$$ > /run/app/pid; while true; do sleep 1; done']
            volumeMounts: [{name: run, mountPath: /run/app}]
          - {name: helper, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: run, mountPath: /run/app}]}
          volumes: [{name: run, emptyDir: {}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, command: [ps], stdout: {contains: [/pause, sleep 3600]}}
  - exec-in: {pod: app, container: helper, command: [sh, -c, "kill -HUP $(cat /run/app/pid)"]}
  - wait: {logs: {pod: app, equals: reloaded}, within: 5s}
