apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: probe-pgrep
  description: A probe looks for a process in the background.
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
            args: ["sleep 40 & tail -f /dev/null"]
            readinessProbe: {exec: {command: [pgrep, -x, sleep]}, periodSeconds: 3}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - wait: {object: pod/default/app, condition: Ready=False, notBefore: 30s, within: 60s}
  - wait: {object: pod/default/app, event: {reason: Unhealthy}, within: 60s}
