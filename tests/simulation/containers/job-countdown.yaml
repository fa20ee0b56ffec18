apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: job-countdown
  description: A job counts down.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: countdown}
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ["for i in $(seq 3 -1 1); do echo $i; sleep 1; done; echo liftoff"]
  - wait: {object: job/default/countdown, condition: Complete, within: 2m}
  - wait: {object: job/default/countdown, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=countdown, equals: "3\n2\n1\nliftoff"}}
