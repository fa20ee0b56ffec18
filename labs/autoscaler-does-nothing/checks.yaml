keepHealthy: {afterRestart: true, strict: true, except: ["hpa/{{ns}}/{{app}}"]}
checks:
- name: The HPA finds its target
  say: The HPA cannot read the scale of its target.
  points: 2
  object: hpa/{{ns}}/{{app}}
  condition: AbleToScale
- name: The HPA has added pods
  say: The HPA has not scaled the Deployment up because of its load. After a change, it needs a few seconds.
  points: 2
  object: hpa/{{ns}}/{{app}}
  condition: ScalingActive
  matches: {spec: {scaleTargetRef: {name: {{app}}}}, status: {desiredReplicas: 3}}
  expr: >-
    self.spec.?behavior.?scaleUp.?selectPolicy.orValue('') != 'Disabled' &&
    self.spec.?behavior.?scaleUp.?stabilizationWindowSeconds.orValue(0) <= 300
- name: The load is compared with what a pod is meant to handle
  say: The Deployment does not have 3 ready pods whose load is compared with {{request}}.
  objects: pods
  namespace: {{ns}}
  selector: app={{app}}
  condition: Ready
  # The HPA uses the request of the pod, or else the sum of those of its containers and sidecars.
  expr: >-
    (self.spec.?resources.?requests.?cpu.hasValue() ? [self.spec] :
      self.spec.containers + self.spec.?initContainers.orValue([]).filter(c, c.?restartPolicy.orValue('') == 'Always'))
      .map(part, int(quantity(part.resources.requests.cpu).asApproximateFloat() * 1000.0 + 0.5)).sum() ==
      int('{{request}}'.replace('m', ''))
  count: {$gte: 3}
- name: This also holds for future pods
  say: The Deployment is paused, or the load of its next pod would not be compared with {{request}}.
  compare:
    with:
      deployment: {object: "deployment/{{ns}}/{{app}}"}
      ranges: {objects: limitranges, namespace: "{{ns}}"}
    # A missing request is taken from the limit, or else from a LimitRange. A paused Deployment ignores its template.
    expr: >-
      !deployment.spec.?paused.orValue(false) && [deployment.spec.template.spec].all(pod,
        (pod.?resources.?requests.?cpu.hasValue() || pod.?resources.?limits.?cpu.hasValue() &&
            !pod.containers.exists(c, c.?resources.?requests.?cpu.or(c.?resources.?limits.?cpu).hasValue()) &&
            !ranges.exists(r, r.spec.limits.exists(l, l.?defaultRequest.?cpu.hasValue())) ? [pod] :
          pod.containers + pod.?initContainers.orValue([]).filter(c, c.?restartPolicy.orValue('') == 'Always'))
          .map(part, part.?resources.?requests.?cpu.or(part.?resources.?limits.?cpu)
            .or(ranges.map(r, r.spec.limits).flatten().map(l, l.?defaultRequest.?cpu).unwrapOpt().first()).value())
          .map(cpu, int(quantity(cpu).asApproximateFloat() * 1000.0 + 0.5)).sum() == int('{{request}}'.replace('m', '')))
- name: The HPA has its bounds and its metric
  say: The HPA was deleted, has other bounds or another metric, or is not the only one.
  untouched:
    objects: hpa
    namespace: "*"
    additions: false
    allow: [spec.scaleTargetRef, spec.behavior, metadata.labels]
  brokenBy: kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"minReplicas":3}}'
- name: The HPA can still remove pods
  say: The HPA would never scale the Deployment down again.
  objects: hpa
  namespace: {{ns}}
  matches: {spec: {behavior: {scaleDown: {selectPolicy: Disabled}}}}
  count: 0
  brokenBy: >-
    kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"behavior":{"scaleDown":{"selectPolicy":"Disabled"}}}}'
- name: The Deployment still runs its application
  say: No container of the Deployment runs nginx:1.27 any more.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.exists(c, c.image.matches('^(docker.io/)?(library/)?nginx:1[.]27(@|$)') &&
      c.?command.or(c.?args).orValue(['nginx']).exists(word, word.contains('nginx')))
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} app=httpd:2.4
- name: The Deployment has no copy
  say: A further Deployment runs the application.
  objects: deployments
  namespace: "*"
  expr: >-
    [self.metadata['namespace'], self.metadata.name] != ['{{ns}}', '{{app}}'] &&
    self.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx($|[:@])'))
  count: 0
  brokenBy: kubectl -n {{ns}} create deployment copy --image=nginx:1.27
