apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: sidecar-native-job
  description: A sidecar among the init containers ships the log of a job, and lets the job end.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: report}
        spec:
          template:
            spec:
              restartPolicy: Never
              initContainers:
              - name: shipper
                image: "busybox:1.36"
                command: [sh, -c]
                args: ["touch /logs/out; tail -F /logs/out"]
                restartPolicy: Always
                volumeMounts: [{name: logs, mountPath: /logs}]
              containers:
              - name: main
                image: "busybox:1.36"
                command: [sh, -c]
                args: ["echo started >> /logs/out; sleep 5; echo finished >> /logs/out; sleep 3"]
                volumeMounts: [{name: logs, mountPath: /logs}]
              volumes: [{name: logs, emptyDir: {}}]
  - wait: {object: job/default/report, condition: Complete, within: 2m}
  - wait: {object: job/default/report, event: {reason: Completed}, within: 60s}
  - assert: {logs: {selector: job-name=report, container: shipper, equals: "started\nfinished"}}
