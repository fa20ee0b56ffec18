apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-message
  description: A container leaves its last words in the status.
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
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['sleep 2; echo "disk is full" > /dev/termination-log; exit 3']
  - wait:
      object: pod/default/app
      matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 3, reason: Error, message: "disk is full\n"}}}]}}
      within: 60s
  - assert: {logs: {pod: app, equals: ""}}
