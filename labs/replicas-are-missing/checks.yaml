keepHealthy: {afterRestart: true, strict: true}
checks:
- name: All {{replicas}} replicas are ready
  say: The Deployment {{app}} does not have {{replicas}} ready pods of its current template.
  object: deployment/{{ns}}/{{app}}
  matches: {status: {replicas: {{replicas}}, updatedReplicas: {{replicas}}, availableReplicas: {{replicas}}}}
- name: Each pod has its memory
  say: There are not {{replicas}} ready pods that each reserve and may use at least 100Mi.
  objects: pods
  namespace: {{ns}}
  condition: Ready
  expr: >-
    (self.spec.?resources.?requests.?memory.hasValue() ? [self.spec] : self.spec.containers)
      .map(c, quantity(c.resources.requests.memory).asApproximateFloat()).sum() >= 100.0 * 1048576.0 &&
    self.spec.containers.map(c, quantity(c.?resources.?limits.?memory.orValue('100Mi')).asApproximateFloat())
      .sum() >= 100.0 * 1048576.0
  count: {$gte: {{replicas}}}
- name: Future pods will start too
  say: New pods of the Deployment would get less than 100Mi, or not all of them would appear, now or in a rollout.
  points: 2
  compare:
    with:
      app: {object: "deployment/{{ns}}/{{app}}"}
      pods: {objects: pods, namespace: "{{ns}}"}
      apps: {objects: deployments, namespace: "{{ns}}"}
      scalers: {objects: horizontalpodautoscalers, namespace: "{{ns}}"}
    # Without a request, the limit is reserved. `mebi` is what a new pod reserves, and `room` is what other pods leave
    # of the quota. A rolling update must have room for a further pod, or remove one first. Another Deployment that
    # lacks pods would take the room that a rollout frees.
    expr: >-
      !app.spec.?paused.orValue(false) && app.spec.replicas <= {{replicas}} &&
      apps.all(d, d.metadata.name == '{{app}}' || d.status.?replicas.orValue(0) >= d.spec.replicas ||
        !d.spec.template.spec.containers.exists(c, size(c.resources) > 0)) &&
      scalers.all(s, s.spec.scaleTargetRef.name != '{{app}}' ||
        s.spec.minReplicas == {{replicas}} && s.spec.maxReplicas == {{replicas}}) &&
      [([app.spec.template] + pods.filter(p,
          !p.metadata.?ownerReferences.orValue([]).exists(o, o.name.matches('^{{app}}-[a-z0-9]+$')) &&
          !has(p.metadata.deletionTimestamp) && p.status.phase in ['Pending', 'Running']))
        .map(p, (p.spec.?resources.?requests.?memory.hasValue() || !p.spec.containers.exists(c,
            c.?resources.?requests.?memory.or(c.?resources.?limits.?memory).hasValue()) ? [p.spec] : p.spec.containers)
          .map(c, quantity(c.resources.?requests.?memory.or(c.resources.?limits.?memory).value()).asApproximateFloat())
          .sum() / 1048576.0)
      ].all(sizes, [sizes[0]].all(mebi, [512.001 - sizes.sum() + mebi].all(room,
        mebi >= 100.0 && mebi * {{replicas}}.0 < room && (
          app.spec.strategy.type == 'Recreate' || mebi * ({{replicas}}.0 + 1.0) < room ||
          string(app.spec.strategy.rollingUpdate.maxSurge) in ['0', '0%'] ||
          [string(app.spec.strategy.rollingUpdate.maxUnavailable)].all(most,
            most.endsWith('%') ? int(most.replace('%', '')) * {{replicas}} >= 100 : most != '0')))))
- name: You know what stopped the pods
  say: Your answer about the part of the cluster that stopped the pods is wrong or missing.
  question:
    ask: Which part of the cluster stopped the missing pods?
    right: The API server
    wrong:
    - The scheduler
    - The kubelet
    - The container runtime
- name: The administrators' limits were never lifted
  say: The ResourceQuota was changed or deleted, at least for a while.
  untouched: {object: resourcequota/{{ns}}/team, always: true, annotations: false}
  brokenBy: kubectl -n {{ns}} patch resourcequota team -p '{"spec":{"hard":{"requests.memory":"2Gi"}}}'
- name: The service account is unchanged
  say: The service account default was changed or deleted, at least for a while.
  untouched: {object: serviceaccount/{{ns}}/default, always: true}
  brokenBy: kubectl -n {{ns}} label serviceaccount default team=web
- name: The ConfigMap is unchanged
  say: The ConfigMap kube-root-ca.crt was changed or deleted, at least for a while.
  # The controller manager writes the certificate.
  untouched: {object: configmap/{{ns}}/kube-root-ca.crt, allow: [data.ca.crt], always: true}
  brokenBy: kubectl -n {{ns}} delete configmap kube-root-ca.crt
- name: The application is the same
  say: The Deployment {{app}} was deleted, or has another image or command.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.containers.exists(c,
      c.image.matches('^(docker.io/)?(library/)?nginx:1[.]27$') && !has(c.command) && !has(c.args))
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} web=httpd:2.4
- name: The pods keep their image
  say: A pod of {{app}} has another image.
  objects: pods
  namespace: {{ns}}
  expr: >-
    !has(self.metadata.deletionTimestamp) &&
    self.metadata.?ownerReferences.orValue([]).exists(o, o.name.matches('^{{app}}-[a-z0-9]+$')) &&
    !self.spec.containers.exists(c, c.image.matches('^(docker.io/)?(library/)?nginx:1[.]27$'))
  count: 0
  brokenBy: kubectl -n {{ns}} set image pods --all web=nginx:1.26
