apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-timeout
  description: A probe that takes longer than its timeout fails.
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
          - {name: main, image: "busybox:1.36", command: [sleep, "3600"], readinessProbe: {exec: {command: [sh, -c, sleep 3]}}}
  - wait: {object: pod/default/app, event: {reason: Unhealthy, message: timed out}, within: 60s}
  - sleep: 30s
  - wait: {object: pod/default/app, shows: {STATUS: Running, READY: 0/1}, within: 60s}
