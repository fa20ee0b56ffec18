apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-both-streams
  description: The log has standard output and standard error, but not what goes into a file.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: talk}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["echo out; sleep 1; echo err >&2; sleep 1; echo hidden > /tmp/f; echo last > /dev/stderr"]
  - wait: {object: pod/default/talk, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: talk, equals: "out\nerr\nlast"}}
