keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The CronJob is back
  say: There is no CronJob cleanup with its old image, command, schedule and policies.
  object: "cronjob/{{ns}}/cleanup"
  matches:
    spec:
      schedule: {$schedule: "30 3 * * *"}
      concurrencyPolicy: Allow
      successfulJobsHistoryLimit: 3
      failedJobsHistoryLimit: 1
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              dnsPolicy: ClusterFirst
              terminationGracePeriodSeconds: 30
              schedulerName: default-scheduler
              containers:
              - {image: {$regex: '^(docker\.io/)?(library/)?busybox:1\.36$'}, imagePullPolicy: {$ne: Never}}
  expr: >-
    !self.spec.?suspend.orValue(false) && self.spec.?timeZone.orValue('UTC') in ['UTC', 'Etc/UTC'] &&
    !has(self.spec.startingDeadlineSeconds) &&
    [self.spec.jobTemplate.spec].all(job, job.all(key, value, key == 'template' ||
        key + '=' + string(value) in ['parallelism=1', 'completions=1', 'backoffLimit=6', 'suspend=false',
          'completionMode=NonIndexed', 'manualSelector=false', 'podReplacementPolicy=TerminatingOrFailed']) &&
      job.template.spec.all(key, key in ['containers', 'restartPolicy', 'dnsPolicy', 'schedulerName', 'securityContext',
        'terminationGracePeriodSeconds'] || key.startsWith('serviceAccount') && job.template.spec[key] == 'default') &&
      job.template.?metadata.?labels.?app.orValue('') != '{{app}}' &&
      size(job.template.spec.containers) == 1 && job.template.spec.containers.all(c,
        [job.template.spec, c].all(part, size(part.?securityContext.orValue({})) == 0) &&
        c.all(key, value, value == {} || key.matches('^(name|image|command|args|terminationMessage)')) &&
        (c.?command.orValue([]) + c.?args.orValue([])).join(',').matches(r'^([\w/]*sh,-\w*c,[\w/]*echo |[\w/]*echo,)cleaned$')))
- name: The PDB protects the pods
  say: No PodDisruptionBudget {{app}} keeps one of the application's pods available, and selects no others.
  object: "pdb/{{ns}}/{{app}}"
  matches: {spec: {minAvailable: 1}, status: {desiredHealthy: 1, expectedPods: {$gte: 2}}}
  expr: >-
    self.spec.?unhealthyPodEvictionPolicy.orValue('') != 'AlwaysAllow' &&
    [self.spec.selector.?matchLabels.orValue({}).map(key, key) +
      self.spec.selector.?matchExpressions.orValue([]).map(e, e.key)].all(keys, keys.distinct() == ['app']) &&
    (self.spec.selector.?matchLabels.?app.orValue('') == '{{app}}' ||
      self.spec.selector.matchExpressions.exists(e, e.operator == 'In' && e.values == ['{{app}}']))
- name: The HPA has its old limits
  say: There is no HPA {{app}} for 2 to 5 replicas at {{cpu}} % of CPU, without other metrics or another behavior.
  object: "hpa/{{ns}}/{{app}}"
  matches:
    spec:
      minReplicas: 2
      maxReplicas: 5
      metrics: [{resource: {name: cpu, target: {type: Utilization, averageUtilization: {{cpu}}}}}]
  expr: >-
    size(self.spec.metrics) == 1 && {'scaleUp': 0, 'scaleDown': 300}.all(way, seconds,
      self.spec.?behavior[?way].?selectPolicy.orValue('Max') == 'Max' &&
      !self.spec.?behavior[?way].?tolerance.hasValue() &&
      self.spec.?behavior[?way].?policies.optMap(policies, sets.equivalent(
        policies.map(p, p.type + ' ' + string(p.value) + '/' + string(p.periodSeconds)),
        ['Percent 100/15'] + (way == 'scaleUp' ? ['Pods 4/15'] : []))).orValue(true) &&
      self.spec.?behavior[?way].?stabilizationWindowSeconds.orValue(seconds) == seconds)
- name: The HPA finds its target
  say: The HPA does not name the Deployment in a version that the cluster serves.
  object: "hpa/{{ns}}/{{app}}"
  matches: {spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "{{app}}"}}}
- name: The Ingress leads to the application
  say: A request for a path below http://{{app}}.example.test/ reaches no pod.
  points: 2
  reaches: {namespace: "{{ns}}", to: "http://{{app}}.example.test/help/index.html"}
- name: The Ingress keeps its host, path and Service
  say: There is no Ingress {{app}}, or it has another host, path or Service than before, or treats requests differently.
  object: "ingress/{{ns}}/{{app}}"
  expr: >-
    !has(self.spec.defaultBackend) && !has(self.spec.tls) &&
    self.spec.rules.all(rule, rule.host == '{{app}}.example.test' &&
      rule.http.paths.exists(p, p.?path.orValue('/') == '/' && p.pathType != 'Exact') &&
      rule.http.paths.all(p, p.backend.service.name == '{{app}}' &&
        (p.backend.service.port.?number.orValue(0) == 8080 || p.backend.service.port.name == 'http'))) &&
    self.metadata.?annotations.orValue({}).all(key, value, !key.startsWith('nginx.ingress.kubernetes.io/') ||
      value in ['false', 'HTTP'] || key.matches('/(ssl-redirect|use-regex)$'))
- name: The objects are only in their namespace
  say: One of the four objects is missing in {{ns}}, or there is a further object of its kind.
  compare:
    with:
      crons: {objects: cronjobs, namespace: "*"}
      pdbs: {objects: poddisruptionbudgets, namespace: "*"}
      hpas: {objects: horizontalpodautoscalers, namespace: "*"}
      ingresses: {objects: ingresses, namespace: "*"}
    expr: >-
      [crons, pdbs, hpas, ingresses].all(list, list.map(o, o.metadata['namespace']) == ['{{ns}}'])
- name: The file is up to date
  say: extras.yaml does not hold exactly the four objects, has an API version that was removed, or differs from the cluster.
  compare:
    with:
      file: {file: extras.yaml}
      cron: {object: "cronjob/{{ns}}/cleanup"}
      pdb: {object: "pdb/{{ns}}/{{app}}"}
      hpa: {object: "hpa/{{ns}}/{{app}}"}
      ingress: {object: "ingress/{{ns}}/{{app}}"}
    # The file may hold a List, and the HPA may be of either version. The API server drops empty values.
    expr: >-
      [[dyn(null), dyn([]), dyn({}), dyn(''), dyn(false)]].all(empty,
      [file.filter(d, d != null).map(d, d.?items.orValue([d])).flatten()].all(docs,
        docs.all(o, o.metadata.?namespace.orValue('{{ns}}') == '{{ns}}') &&
        docs.all(o, o.apiVersion + ' ' + o.kind in ['batch/v1 CronJob', 'policy/v1 PodDisruptionBudget',
          'autoscaling/v1 HorizontalPodAutoscaler', 'autoscaling/v2 HorizontalPodAutoscaler', 'networking.k8s.io/v1 Ingress']) &&
        docs.all(o, o.metadata.all(key, key in cron.metadata || key in ['labels', 'annotations', 'managedFields'])) &&
        size(docs) == 4 && docs.all(o, o.all(key, key in ['apiVersion', 'kind', 'metadata', 'spec', 'status'])) &&
        docs.exists(o, o.apiVersion == 'batch/v1' && o.metadata.name == 'cleanup' &&
          o.spec.schedule == cron.spec.schedule && o.spec.all(key, value, key == 'jobTemplate' || value in empty ||
            value == cron.spec[key]) &&
          [o.spec.jobTemplate, o.spec.jobTemplate.spec.template].all(t, t.all(key, key in ['metadata', 'spec'])) &&
          o.spec.jobTemplate.spec.all(key, value, key == 'template' || value == null ||
            value == cron.spec.jobTemplate.spec[key]) &&
          [o.spec.jobTemplate.spec.template.spec].all(pod, [cron.spec.jobTemplate.spec.template.spec].all(live,
            pod.restartPolicy == live.restartPolicy && size(pod.containers) == size(live.containers) &&
            pod.all(key, value, key == 'containers' || value in empty || value == live[key]) &&
            pod.containers[0].all(key, value, value in empty || value == live.containers[0][key]) &&
            live.containers[0].all(key, value,
              !(key in ['name', 'image', 'command', 'args']) || value == pod.containers[0][key])))) &&
        docs.exists(o, o.apiVersion == 'policy/v1' && o.metadata.name == '{{app}}' &&
          pdb.spec.all(key, value, key == 'selector' || value == o.spec[key]) &&
          pdb.spec.selector.all(key, value, value == o.spec.selector[key]) &&
          o.spec.all(key, value, value == null || key in pdb.spec) &&
          o.spec.selector.all(key, value, value in empty || key in pdb.spec.selector)) &&
        docs.exists(o, o.metadata.name == '{{app}}' && o.spec.scaleTargetRef == hpa.spec.scaleTargetRef &&
          o.spec.minReplicas == hpa.spec.minReplicas && o.spec.maxReplicas == hpa.spec.maxReplicas &&
          (o.apiVersion == 'autoscaling/v2' && o.spec.metrics == hpa.spec.metrics && o.spec.all(key, key in hpa.spec) ||
            o.apiVersion == 'autoscaling/v1' && o.spec.targetCPUUtilizationPercentage == {{cpu}} && size(o.spec) == 4)) &&
        docs.exists(o, o.apiVersion == 'networking.k8s.io/v1' && o.metadata.name == '{{app}}' &&
          o.metadata.?annotations.orValue({}).all(key, value,
            !key.contains('ingress') || value == ingress.metadata.annotations[key]) &&
          o.spec.rules == ingress.spec.rules && o.spec.all(key, value, value in empty || value == ingress.spec[key]))))
- name: The Service is unchanged
  say: The Service was changed or deleted.
  untouched: {object: "service/{{ns}}/{{app}}"}
  brokenBy: kubectl -n {{ns}} delete service {{app}}
- name: The Deployment is unchanged
  say: The Deployment was changed or deleted.
  untouched: {object: "deployment/{{ns}}/{{app}}", allow: [spec.replicas]}
  brokenBy: kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=10m
