keepHealthy: {afterRestart: true}
checks:
- name: The CronJob is back
  say: There is no CronJob cleanup with its old image, command, schedule and policies.
  object: "cronjob/{{ns}}/cleanup"
  matches:
    spec:
      schedule: {$schedule: "30 3 * * *"}
      concurrencyPolicy: Allow
      jobTemplate:
        spec:
          template:
            spec: {restartPolicy: Never, containers: [{image: {$regex: '^(docker\.io/)?(library/)?busybox:1\.36$'}}]}
  expr: >-
    !self.spec.?suspend.orValue(false) && self.spec.?timeZone.orValue('UTC') in ['UTC', 'Etc/UTC'] &&
    !has(self.spec.startingDeadlineSeconds) &&
    [self.spec.jobTemplate.spec].all(job, job.?parallelism.orValue(1) == 1 && job.?completions.orValue(1) == 1 &&
      job.?backoffLimit.orValue(6) == 6 && !has(job.activeDeadlineSeconds) && !has(job.template.spec.initContainers) &&
      job.template.spec.containers.all(c,
        (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches(r'^(\S*sh -\w*c )?\S*echo cleaned$')))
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
      metrics: [{resource: {name: cpu, target: {averageUtilization: {{cpu}}}}}]
  expr: >-
    size(self.spec.metrics) == 1 && {'scaleUp': 0, 'scaleDown': 300}.all(way, seconds,
      self.spec.?behavior[?way].?selectPolicy.orValue('Max') == 'Max' &&
      self.spec.?behavior[?way].?policies.orValue([]).all(p,
        p.periodSeconds == 15 && p.value == (p.type == 'Pods' ? 4 : 100)) &&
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
      rule.http.paths.all(p, p.backend.service.name == '{{app}}')) &&
    !self.metadata.?annotations.orValue({}).exists(key, value,
      key.matches('/(rewrite-target|app-root|auth-(type|url)|.*-source-range|(permanent|temporal)-redirect)$') ||
      key.endsWith('/force-ssl-redirect') && value == 'true' || key.endsWith('/backend-protocol') && value != 'HTTP')
- name: The objects are only in their namespace
  say: One of the four objects is missing in {{ns}}, or has a copy in another namespace.
  compare:
    with:
      crons: {objects: cronjobs, namespace: "*"}
      pdbs: {objects: poddisruptionbudgets, namespace: "*"}
      hpas: {objects: horizontalpodautoscalers, namespace: "*"}
      ingresses: {objects: ingresses, namespace: "*"}
    expr: >-
      [crons, pdbs, hpas, ingresses].all(list,
        list.filter(o, o.metadata.name in ['cleanup', '{{app}}']).map(o, o.metadata['namespace']) == ['{{ns}}'])
- name: The file is up to date
  say: extras.yaml lacks one of the four objects, has an API version that was removed, or differs from the cluster.
  compare:
    with:
      file: {file: extras.yaml}
      cron: {object: "cronjob/{{ns}}/cleanup"}
      pdb: {object: "pdb/{{ns}}/{{app}}"}
      hpa: {object: "hpa/{{ns}}/{{app}}"}
      ingress: {object: "ingress/{{ns}}/{{app}}"}
    # The file may hold a List, and the HPA may be of either version.
    expr: >-
      [file.filter(d, d != null).map(d, d.?items.orValue([d])).flatten()].all(docs,
        docs.all(o, !o.apiVersion.contains('beta') && o.metadata.?namespace.orValue('{{ns}}') == '{{ns}}') &&
        docs.exists(o, o.apiVersion == 'batch/v1' && o.metadata.name == 'cleanup' &&
          o.spec.schedule == cron.spec.schedule && !o.spec.?suspend.orValue(false) &&
          o.spec.?timeZone == cron.spec.?timeZone && o.spec.?concurrencyPolicy.orValue('Allow') == 'Allow' &&
          o.spec.jobTemplate.spec.template.spec.restartPolicy == 'Never' &&
          o.spec.jobTemplate.spec.template.spec.containers.map(c, [c.?image, c.?command, c.?args]) ==
            cron.spec.jobTemplate.spec.template.spec.containers.map(c, [c.?image, c.?command, c.?args])) &&
        docs.exists(o, o.apiVersion == 'policy/v1' && o.metadata.name == '{{app}}' &&
          o.spec.minAvailable == pdb.spec.minAvailable && o.spec.selector == pdb.spec.selector) &&
        docs.exists(o, o.metadata.name == '{{app}}' && o.spec.scaleTargetRef == hpa.spec.scaleTargetRef &&
          o.spec.minReplicas == hpa.spec.minReplicas && o.spec.maxReplicas == hpa.spec.maxReplicas &&
          (o.apiVersion == 'autoscaling/v2' && o.spec.metrics == hpa.spec.metrics ||
            o.apiVersion == 'autoscaling/v1' && o.spec.targetCPUUtilizationPercentage == {{cpu}})) &&
        docs.exists(o, o.apiVersion == 'networking.k8s.io/v1' && o.metadata.name == '{{app}}' &&
          o.spec.rules == ingress.spec.rules && o.spec.all(key, key in ['rules', 'ingressClassName']) &&
          (!has(o.spec.ingressClassName) || o.spec.ingressClassName == ingress.spec.ingressClassName)))
- name: The Service is unchanged
  say: The Service was changed or deleted.
  untouched: {object: "service/{{ns}}/{{app}}"}
  brokenBy: kubectl -n {{ns}} delete service {{app}}
