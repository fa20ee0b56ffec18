keepHealthy: {afterRestart: true, strict: true}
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
      jobs: {objects: jobs, namespace: {{ns}}}
    # A run of a template that was tried in between may hang too.
    expr: >-
      cron.status.?active.orValue([]).all(run, run.uid != before.status.active[0].uid &&
        jobs.filter(job, job.metadata.uid == run.uid).all(job, !job.spec.?suspend.orValue(false) &&
          job.spec.template.spec.containers == cron.spec.jobTemplate.spec.template.spec.containers))
- name: A run that hangs is terminated
  say: Future Jobs are not terminated after {{seconds}} seconds.
  object: cronjob/{{ns}}/{{job}}
  matches: {spec: {jobTemplate: {spec: {activeDeadlineSeconds: {{seconds}}}}}}
- name: The rest of the CronJob is unchanged
  say: Something else in the CronJob {{job}} was changed, or there is another CronJob.
  untouched: {objects: cronjobs, namespace: "*", additions: false, allow: [spec.jobTemplate.spec.activeDeadlineSeconds]}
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
- name: Their pods are accepted
  say: The API server would refuse the pod of the next run.
  admits:
    object:
      apiVersion: v1
      kind: Pod
      metadata: {name: "{{job}}-next", namespace: {{ns}}}
      spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36"}]}
  brokenBy: kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
- name: Quotas leave room for later runs
  say: A quota has no room for a new run next to the three completed runs that the CronJob keeps.
  objects: resourcequotas
  namespace: {{ns}}
  matches: {spec: {hard: {$in: [{count/jobs.batch: {$lte: 3}}, {count/pods: {$lte: 3}}]}}}
  count: 0
  brokenBy: kubectl -n {{ns}} create quota pods --hard=count/pods=3
- name: The node takes their pods
  say: A taint keeps the pod of the next run off the node.
  object: node/node-1
  expr: self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule')
  brokenBy: kubectl taint node node-1 reserved=yes:NoSchedule
