keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The HPA has its bounds and its target
  say: The HPA {{app}} is missing, or has other bounds, another target or a wider tolerance.
  points: 2
  object: hpa/{{ns}}/{{app}}
  matches:
    spec:
      scaleTargetRef: {apiVersion: {$regex: ^apps/}, kind: Deployment, name: {{app}}}
      minReplicas: 2
      maxReplicas: {{max}}
      metrics:
        $any:
        - resource: {name: cpu, target: {averageUtilization: {{target}}}}
        - containerResource: {name: cpu, container: app, target: {averageUtilization: {{target}}}}
  expr: >-
    size(self.spec.metrics) == 1 && ['scaleUp', 'scaleDown'].all(way,
      !quantity(self.spec.?behavior[?way].?tolerance.orValue('0')).isGreaterThan(quantity('0.1')))
- name: It waits before it scales down
  say: The HPA does not wait {{window}} seconds before it scales down, never scales down, or also waits to scale up.
  points: 2
  object: hpa/{{ns}}/{{app}}
  matches: {spec: {behavior: {scaleDown: {stabilizationWindowSeconds: {{window}}}}}}
  expr: >-
    self.spec.behavior.scaleDown.?selectPolicy.orValue('') != 'Disabled' &&
    self.spec.behavior.?scaleUp.?stabilizationWindowSeconds.orValue(0) == 0
- name: It has added pods
  say: The HPA has not scaled the Deployment up yet. It needs a few seconds.
  object: hpa/{{ns}}/{{app}}
  condition: ScalingActive
  matches: {status: {desiredReplicas: {$gte: 2}}}
  # The step to the minimum can use up what a policy allows for its first period.
  expr: >-
    (self.status.desiredReplicas >= 3 || self.status.conditions.exists(c, c.reason == 'ScaleUpLimit')) &&
    self.spec.?behavior.?scaleUp.?selectPolicy.orValue('') != 'Disabled'
- name: The new pods run
  say: The Deployment {{app}} has fewer than 2 ready pods, or cannot create further ones.
  object: deployment/{{ns}}/{{app}}
  matches: {status: {readyReplicas: {$gte: 2}}}
  expr: self.status.conditions.all(c, c.type != 'ReplicaFailure')
- name: The pod template is unchanged
  say: The Deployment was deleted or paused, or its pod template was changed.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow: [metadata.labels, spec.replicas, spec.strategy, spec.minReadySeconds, spec.progressDeadlineSeconds,
      spec.revisionHistoryLimit]
  brokenBy: kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=1
- name: There is no other autoscaler
  say: There is a HorizontalPodAutoscaler with another name, or in another namespace.
  objects: hpa
  namespace: "*"
  expr: self.metadata.name != '{{app}}' || self.metadata.namespace != '{{ns}}'
  count: 0
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}} --name=second --max=9
