keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The backup starts at the right time
  say: No CronJob backup runs the command in busybox:1.36 daily at {{hour}}:30 in {{zone}}.
  object: cronjob/{{ns}}/backup
  matches:
    spec:
      schedule: {$schedule: "30 {{hour}} * * *"}
      timeZone: {{zone}}
      suspend: false
      jobTemplate: {spec: {suspend: {$ne: true}, parallelism: {$ne: 0}}}
  # With a starting deadline below ten seconds, the controller may miss a run.
  expr: >-
    self.spec.?startingDeadlineSeconds.orValue(10) >= 10 &&
    self.spec.jobTemplate.spec.?activeDeadlineSeconds.orValue(1) > 0 &&
    self.spec.jobTemplate.spec.template.spec.containers.size() == 1 &&
    !has(self.spec.jobTemplate.spec.template.spec.initContainers) &&
    self.spec.jobTemplate.spec.template.spec.containers.all(c,
      c.image.matches('^(([a-z0-9-]+[.])?docker.io/)?(library/)?busybox:1.36$') &&
      (c.?command.orValue([]) + c.?args.orValue([]))
        .map(word, word.split('\n').filter(line, !line.trim().startsWith('#'))
          .map(line, line.split(' #')[0]).join('\n')).join(' ').matches(
        '^(.*sh( +-[a-z]*o +[a-z]+| +-[a-z-]+)+\\s+(set( +-[a-z]*o +[a-z]+| +-[a-z]+)+[;&\\s]+)?(exec +)?)?' +
        '(((/usr)?/bin/)?env +)?(/bin/|(/bin/)?busybox +)?echo +.?(saved|[$][({]?\\w+[)}]?).?[;\\s]*$'))
- name: Backups do not overlap, and enough are kept
  say: The CronJob does not run one backup at a time, or keeps another number of Jobs.
  object: cronjob/{{ns}}/backup
  matches: {spec: {concurrencyPolicy: Forbid, successfulJobsHistoryLimit: {{kept}}}}
  # A time to live deletes Jobs regardless of that limit.
  expr: >-
    [self.spec.jobTemplate.spec].all(job, job.?ttlSecondsAfterFinished.orValue({{kept}} * 86400) >= {{kept}} * 86400 &&
      job.?completions.orValue(job.?parallelism.orValue(1)) == 1)
- name: The trial has completed
  say: No Job trial that was created from the CronJob has completed with its present pod spec, and stays.
  compare:
    with:
      cron: {object: cronjob/{{ns}}/backup}
      trial: {object: job/{{ns}}/trial}
    expr: >-
      trial.status.conditions.exists(c, c.type == 'Complete' && c.status == 'True') &&
      trial.spec.?ttlSecondsAfterFinished.orValue(86400) >= 86400 &&
      [cron.spec.jobTemplate.spec.?activeDeadlineSeconds.orValue(10)].all(limit,
        limit >= 10 || limit >= trial.spec.?activeDeadlineSeconds.orValue(10)) &&
      trial.metadata.annotations['cronjob.kubernetes.io/instantiate'] == 'manual' &&
      trial.metadata.?ownerReferences.orValue([]).all(owner, owner.name == 'backup') &&
      trial.spec.template.spec == cron.spec.jobTemplate.spec.template.spec
- name: The trial ran the command
  say: No pod of the Job trial has printed "saved".
  logs: {namespace: {{ns}}, selector: job-name=trial, matches: '^(([+] (exec )?echo saved\s+)?saved\s*)+$'}
- name: There is no other CronJob
  say: The cluster has a CronJob with another name or in another namespace.
  objects: cronjobs
  namespace: "*"
  expr: self.metadata.name != 'backup' || self.metadata['namespace'] != '{{ns}}'
  count: 0
  brokenBy: kubectl -n default create cronjob backup --image=busybox:1.36 --schedule=@daily -- echo saved
- name: The namespace admits the later backups
  say: A quota of {{ns}} would refuse later backups.
  objects: resourcequotas
  namespace: {{ns}}
  # keepHealthy tries only the next pod. Finished Jobs and pods count for these quotas too.
  expr: >-
    objects.all(quota, quota.spec.?hard.orValue({}).all(key, limit,
      !(key in ['count/jobs.batch', 'count/pods']) || quantity(limit).asInteger() > {{kept}}))
  brokenBy: kubectl -n {{ns}} create quota one --hard=count/jobs.batch=1
