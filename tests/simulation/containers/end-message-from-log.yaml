apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: end-message-from-log
  description: Without a message, the end of the log explains the failure.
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
            args: [': "${DB_URL:?must be set}"; echo started']
            terminationMessagePolicy: FallbackToLogsOnError
  - wait:
      object: pod/default/app
      matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 2, message: {$regex: "DB_URL: must be set"}}}}]}}
      within: 60s
  - assert: {logs: {pod: app, lacks: started}}
