apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-busy-loop
  description: A loop without a sleep runs until its deadline, and the container still answers.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: burn}
        spec:
          restartPolicy: Never
          activeDeadlineSeconds: 30
          terminationGracePeriodSeconds: 1
          containers: [{name: main, image: "busybox:1.36", command: [sh, -c], args: ["echo burning; while true; do :; done"]}]
  - wait: {object: pod/default/burn, condition: Ready, within: 60s}
  - exec-in: {pod: burn, command: [echo, alive], stdout: {equals: alive}}
  - assert: {logs: {pod: burn, equals: burning}}
  - wait: {object: pod/default/burn, matches: {status: {phase: Failed, reason: DeadlineExceeded}}, within: 3m}
