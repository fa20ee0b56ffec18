keepHealthy: {afterRestart: true}
checks:
- name: A scheduled run has completed
  say: No Job that the schedule started has completed.
  # The status still knows a run whose Job was deleted.
  compare:
    with:
      cron: {object: "cronjob/{{ns}}/{{job}}"}
      before: {object: "cronjob/{{ns}}/{{job}}", atStart: true}
      jobs: {objects: jobs, namespace: {{ns}}}
    expr: >-
      has(cron.status.lastSuccessfulTime) && cron.status.lastScheduleTime != before.status.lastScheduleTime ||
      jobs.exists(job, job.metadata.?annotations[?'batch.kubernetes.io/cronjob-scheduled-timestamp'].hasValue() &&
        job.status.?conditions.orValue([]).exists(c, c.type == 'Complete' && c.status == 'True'))
- name: Nothing blocks the next run
  say: Something still keeps the next scheduled run from starting.
  compare:
    with:
      cron: {object: "cronjob/{{ns}}/{{job}}"}
      before: {object: "cronjob/{{ns}}/{{job}}", atStart: true}
    expr: cron.status.?active.orValue([]).all(job, job.uid != before.status.active[0].uid)
- name: A run that hangs is terminated
  say: Future Jobs are not terminated after {{seconds}} seconds.
  object: cronjob/{{ns}}/{{job}}
  matches: {spec: {jobTemplate: {spec: {activeDeadlineSeconds: {{seconds}}}}}}
- name: The rest of the CronJob is unchanged
  say: Something else in the CronJob {{job}} was changed.
  untouched: {object: cronjob/{{ns}}/{{job}}, allow: [spec.jobTemplate.spec.activeDeadlineSeconds]}
  brokenBy: kubectl -n {{ns}} set image cronjob/{{job}} main=busybox:1.35
- name: New Jobs are accepted
  say: The API server would refuse the Job of the next run.
  admits:
    object:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: "{{job}}-next", namespace: {{ns}}}
      spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36"}]}}}
  brokenBy: kubectl -n {{ns}} create quota jobs --hard=count/jobs.batch=0
