apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-command-not-found
  description: A typing error ends with 127 in a shell, and with a StartError without one.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: shell}
        spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sh, -c], args: [sleeep 10]}]}
  - wait: {object: pod/default/shell, matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 127}}}]}}, within: 60s}
  - assert: {logs: {pod: shell, equals: "sh: sleeep: not found"}}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: direct}
        spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleeep, "10"]}]}
  - wait:
      object: pod/default/direct
      matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 128, reason: StartError}}}]}}
      within: 60s
  - wait: {object: pod/default/direct, event: {reason: Failed, message: "executable file not found in $PATH"}, within: 60s}
