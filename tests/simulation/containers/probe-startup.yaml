apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-startup
  description: A startup probe protects a slow start from the liveness probe.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: slow}
        spec:
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["echo loading; sleep 45; touch /tmp/alive; echo loaded; sleep 3600"]
            livenessProbe: {exec: {command: [cat, /tmp/alive]}, initialDelaySeconds: 5, periodSeconds: 5}
            startupProbe: {exec: {command: [sh, -c, test -e /tmp/alive]}, periodSeconds: 5, failureThreshold: 20}
  - wait: {object: pod/default/slow, condition: Ready, notBefore: 45s, within: 80s}
  - wait: {object: pod/default/slow, event: {reason: Unhealthy, message: Startup probe failed}, within: 60s}
  - wait: {object: pod/default/slow, shows: {RESTARTS: 0}, within: 60s}
  - assert: {logs: {pod: slow, equals: "loading\nloaded"}}
