apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-backoff-limit
  description: A job that always fails leaves one log for each try.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: broken}
        spec:
          backoffLimit: 2
          template:
            spec:
              restartPolicy: Never
              containers: [{name: main, image: "busybox:1.36", command: [sh, -c], args: ["echo trying; exit 2"]}]
  - wait: {object: job/default/broken, condition: Failed, within: 3m}
  - wait: {object: job/default/broken, event: {reason: BackoffLimitExceeded}, within: 60s}
  - assert: {logs: {selector: job-name=broken, equals: "trying\ntrying\ntrying"}}
