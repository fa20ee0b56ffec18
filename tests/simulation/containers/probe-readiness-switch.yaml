apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-readiness-switch
  description: A file switches readiness on and off, without a restart.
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
            readinessProbe: {exec: {command: [sh, -c, test -f /tmp/ready]}, periodSeconds: 2}
  - wait: {object: pod/default/app, shows: {STATUS: Running, READY: 0/1}, within: 60s}
  - wait: {object: pod/default/app, event: {reason: Unhealthy, message: Readiness probe failed}, within: 60s}
  - exec-in: {pod: app, command: [touch, /tmp/ready]}
  - wait: {object: pod/default/app, condition: Ready, within: 10s}
  - exec-in: {pod: app, command: [rm, /tmp/ready]}
  - wait: {object: pod/default/app, shows: {READY: 0/1, RESTARTS: 0}, within: 15s}
