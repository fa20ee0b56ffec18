keepHealthy: true
checks:
- name: The backup starts at the right time
  say: No CronJob backup runs the command in busybox:1.36 daily at {{hour}}:30 in {{zone}}.
  object: cronjob/{{ns}}/backup
  matches:
    spec:
      schedule: {$schedule: "30 {{hour}} * * *"}
      timeZone: {{zone}}
      suspend: false
      jobTemplate: {spec: {template: {spec: {containers: [{image: {$regex: '(^|/)busybox:1\.36$'}}]}}}}
  expr: >-
    self.spec.jobTemplate.spec.template.spec.containers.exists(c,
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('echo +.?saved'))
- name: Backups do not overlap, and enough are kept
  say: The CronJob does not wait for a running backup, or keeps another number of Jobs.
  object: cronjob/{{ns}}/backup
  matches: {spec: {concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}}
  # A time to live deletes Jobs regardless of that limit.
  expr: self.spec.jobTemplate.spec.?ttlSecondsAfterFinished.orValue({{kept}} * 86400) >= {{kept}} * 86400
- name: The trial has completed
  say: No Job trial that was created from the CronJob has completed with busybox:1.36.
  object: job/{{ns}}/trial
  condition: Complete
  matches:
    metadata:
      annotations: {cronjob.kubernetes.io/instantiate: manual}
      ownerReferences: [{kind: CronJob, name: backup}]
    spec: {template: {spec: {containers: [{image: {$regex: '(^|/)busybox:1\.36$'}}]}}}
- name: The trial ran the command
  say: No pod of the Job trial has printed "saved".
  logs: {namespace: {{ns}}, selector: job-name=trial, matches: '^(saved\s*)+$'}
