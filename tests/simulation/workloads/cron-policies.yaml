# yaml-language-server: $schema=../../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: cron-policies
  description: Replace ends the running Job, a late run is skipped or made up for, and a time without history runs once.
  labels: {suite: workloads}
spec:
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: replace}
      spec:
        schedule: "* * * * *"
        concurrencyPolicy: Replace
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleep, "600"]}]}
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: forget}
      spec:
        schedule: "* * * * *"
        successfulJobsHistoryLimit: 0
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleep, "1"]}]}
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: late}
      spec:
        schedule: "1 * * * *"
        startingDeadlineSeconds: 30
        suspend: true
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleep, "1"]}]}
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: missed}
      spec:
        schedule: "0 3 * * *"
        timeZone: America/St_Johns
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleep, "1"]}]}
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: never}
      spec:
        schedule: "0 0 31 2 *"
        jobTemplate:
          spec:
            template:
              spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sleep, "1"]}]}
  - patch: {object: cronjob/missed, subresource: status, with: {status: {lastScheduleTime: "2020-01-01T00:00:00Z"}}}
  - sleep: 140s
  - patch: {object: cronjob/late, with: {spec: {suspend: false}}}
  - sleep: 5s
  - assert: {object: cronjob/late, matches: {status: {lastScheduleTime: null}}}
  - assert: {object: cronjob/replace, event: {reason: SuccessfulDelete, message: Deleted job replace-29453761}}
  - assert: {object: cronjob/replace, matches: {status: {active: [{name: replace-29453762}]}}, shows: {ACTIVE: "1"}}
  - assert: {object: cronjob/missed, event: {reason: TooManyMissedTimes}}
  - assert: {objects: jobs, matches: {metadata: {annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "2025-12-31T03:00:00-03:30"}}}, count: 1}
  - assert: {object: cronjob/never, event: {reason: InvalidSchedule}}
  - assert: {objects: jobs, count: 2}
  - delete: {object: job/replace-29453762}
  - wait: {object: cronjob/replace, event: {reason: MissingJob}, within: 5s}
