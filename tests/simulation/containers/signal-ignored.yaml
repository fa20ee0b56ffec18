apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: signal-ignored
  description: Process 1 without a trap ignores SIGTERM, and is killed after the grace period.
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
          terminationGracePeriodSeconds: 20
          containers: [{name: main, image: "busybox:1.36", command: [sh, -c], args: ["while true; do echo tick; sleep 1; done"]}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - delete: {object: pod/default/app}
  - wait: {object: pod/default/app, absent: true, notBefore: 19s, within: 26s}
  - wait: {object: pod/default/app, event: {reason: Killing}, within: 60s}
