apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: reports-have-stopped
  description: A Job of an old template hangs, and the policy Forbid lets no other one start.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: {{job}}, namespace: {{ns}}}
      spec:
        schedule: "*/5 * * * *"
        concurrencyPolicy: Forbid
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{name: main, image: "busybox:1.366", command: [echo, sent]}]
  - sleep: 10m
  - patch:
      object: cronjob/{{ns}}/{{job}}
      with: {spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: main, image: "busybox:1.36"}]}}}}}}
  - sleep: 20m
  - assert: {object: cronjob/{{ns}}/{{job}}, event: {reason: JobAlreadyActive}}
