# Work that ends.
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  backoffLimit: 4
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [echo, done]}]}
---
# Six pods must succeed, three at a time.
apiVersion: batch/v1
kind: Job
metadata: {name: parallel}
spec:
  completions: 6
  parallelism: 3
  template:
    spec: {restartPolicy: OnFailure, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}
---
# Each pod has a number, and each number its own limit of failures.
apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec:
  completionMode: Indexed
  completions: 5
  parallelism: 5
  backoffLimitPerIndex: 1
  maxFailedIndexes: 2
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "echo $JOB_COMPLETION_INDEX"]}]
---
# Which failures count.
apiVersion: batch/v1
kind: Job
metadata: {name: failure-policy}
spec:
  podFailurePolicy:
    rules:
    - {action: FailJob, onExitCodes: {containerName: main, operator: In, values: [42]}}
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}
---
# Enough when the first index has succeeded.
apiVersion: batch/v1
kind: Job
metadata: {name: success-policy}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  successPolicy: {rules: [{succeededIndexes: "0", succeededCount: 1}]}
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}
---
# It has ten minutes, and is deleted a minute after its end.
apiVersion: batch/v1
kind: Job
metadata: {name: goes-away}
spec:
  activeDeadlineSeconds: 600
  ttlSecondsAfterFinished: 60
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}
---
# It waits until somebody starts it; a pod is replaced only after its end.
apiVersion: batch/v1
kind: Job
metadata: {name: suspended}
spec:
  suspend: true
  podReplacementPolicy: Failed
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}
---
# Another controller runs it.
apiVersion: batch/v1
kind: Job
metadata: {name: managed-by-others}
spec:
  managedBy: example.com/queue
  template:
    spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: ["true"]}]}
---
# Every five minutes.
apiVersion: batch/v1
kind: CronJob
metadata: {name: often}
spec:
  schedule: "*/5 * * * *"
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: OnFailure, containers: [{name: main, image: "busybox:1.36", command: [date]}]}
---
# At night in Oslo, never twice at once, and not if it is an hour late.
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 30 2 * * 1-5
  timeZone: Europe/Oslo
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 5
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [date]}]}
---
# The new run takes the place of the old one; at the moment there are none.
apiVersion: batch/v1
kind: CronJob
metadata: {name: replaced}
spec:
  schedule: "@hourly"
  concurrencyPolicy: Replace
  suspend: true
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [date]}]}
