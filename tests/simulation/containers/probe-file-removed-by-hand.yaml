apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-file-removed-by-hand
  description: A learner removes the file; one restart heals the container.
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
          terminationGracePeriodSeconds: 1
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["touch /tmp/alive; sleep 3600"]
            livenessProbe: {exec: {command: [cat, /tmp/alive]}, initialDelaySeconds: 5, periodSeconds: 5}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - sleep: 30s
  - wait: {object: pod/default/app, shows: {RESTARTS: 0}, within: 60s}
  - exec-in: {pod: app, command: [rm, /tmp/alive]}
  - wait: {object: pod/default/app, event: {reason: Unhealthy}, within: 60s}
  - wait: {object: pod/default/app, shows: {RESTARTS: 1}, within: 60s}
  - sleep: 1m
  - wait: {object: pod/default/app, shows: {RESTARTS: 1, READY: 1/1}, within: 60s}
  - exec-in: {pod: app, command: [ls, /tmp], stdout: {equals: alive}}
