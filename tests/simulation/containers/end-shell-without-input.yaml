apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-shell-without-input
  description: A shell ends at once unless it has an input to wait for.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply: {inline: [{apiVersion: v1, kind: Pod, metadata: {name: bare}, spec: {containers: [{name: main, image: "busybox:1.36"}]}}]}
  - wait: {object: pod/default/bare, event: {reason: BackOff}, within: 60s}
  - wait: {object: pod/default/bare, matches: {status: {containerStatuses: [{lastState: {terminated: {exitCode: 0}}}]}}, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: open}
        spec: {containers: [{name: main, image: "busybox:1.36", stdin: true, tty: true}]}
  - wait: {object: pod/default/open, condition: Ready, within: 60s}
  - sleep: 30s
  - wait: {object: pod/default/open, shows: {READY: 1/1, RESTARTS: 0}, within: 60s}
  - exec-in: {pod: open, command: [hostname], stdout: {equals: open}}
