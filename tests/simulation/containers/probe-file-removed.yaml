apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-file-removed
  description: A container removes the file that its liveness probe reads.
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
            args: ["touch /tmp/alive; echo well; sleep 20; rm -f /tmp/alive; echo sick; sleep 600"]
            livenessProbe: {exec: {command: [cat, /tmp/alive]}, initialDelaySeconds: 5, periodSeconds: 5}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait:
      object: pod/default/app
      event: {reason: Unhealthy, message: "Liveness probe failed: cat: can't open '/tmp/alive': No such file or directory"}
      within: 60s
  - wait: {object: pod/default/app, event: {reason: Killing, message: "failed liveness probe, will be restarted"}, within: 60s}
  - wait:
      object: pod/default/app
      matches: {status: {containerStatuses: [{restartCount: 1, lastState: {terminated: {exitCode: 137}}}]}}
      within: 60s
  - assert: {logs: {pod: app, equals: "well\nsick", previous: true}}
