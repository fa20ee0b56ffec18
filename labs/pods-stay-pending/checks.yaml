keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The pod of {{app}} runs with its CPU reserved
  say: The Deployment {{app}} does not have one ready pod with its image, its program and {{cpu}} millicores reserved.
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      template:
        spec:
          $in:    # without a request, the limit is reserved
          - {containers: [{image: {$regex: nginx}, resources: {requests: {cpu: {{cpu}}m}}}]}
          - containers:
            - {image: {$regex: nginx}, resources: {limits: {cpu: {{cpu}}m}, requests: {$ne: {cpu: {$exists: true}}}}}
          - {resources: {requests: {cpu: {{cpu}}m}}}
          - resources: {limits: {cpu: {{cpu}}m}, requests: {$ne: {cpu: {$exists: true}}}}
            containers: {$none: {resources: {requests: {cpu: {$exists: true}}}}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  expr: >-
    self.status.observedGeneration == self.metadata.generation && !has(self.spec.template.spec.initContainers) &&
    self.spec.template.spec.containers.all(c, c.image.matches('^(docker.io/)?(library/)?nginx:1.27$') &&
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('^$|^-|nginx'))
- name: The pod of cache runs, and is tied to an SSD
  say: The Deployment cache has no ready pod with its image and program, or does not allow exactly the nodes with an SSD.
  object: deployment/{{ns}}/cache
  matches:
    spec:
      template:
        spec:
          $allowsNode: {name: later, labels: {disk: ssd, kubernetes.io/arch: arm64, beta.kubernetes.io/arch: arm64}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
  expr: >-
    self.status.observedGeneration == self.metadata.generation && !has(self.spec.template.spec.initContainers) &&
    self.spec.template.spec.containers.all(c, c.image.matches('^(docker.io/)?(library/)?redis:7.4$') &&
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('^$|^-|redis')) &&
    [self.spec.template.spec].all(pod,
      !pod.?affinity.?podAffinity.?requiredDuringSchedulingIgnoredDuringExecution.hasValue() &&
      pod.?affinity.?podAntiAffinity.?requiredDuringSchedulingIgnoredDuringExecution.orValue([]).all(term,
        term.labelSelector.?matchLabels.?app.orValue('') == 'cache' ||
        term.labelSelector.matchExpressions.exists(e, e.operator == 'In' && e.values == ['cache'])) &&
      pod.?topologySpreadConstraints.orValue([]).all(c,
        c.whenUnsatisfiable == 'ScheduleAnyway' || c.topologyKey in ['disk', 'kubernetes.io/hostname']) &&
      (pod.?nodeSelector.?disk.hasValue() ||
        pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.all(term,
          term.matchExpressions.exists(e, e.operator == 'In' && e.values.all(v, v.matches('(?i)ssd|nvme'))))))
- name: No copy of cache runs without an SSD
  say: A copy of cache runs on a node that has no SSD.
  objects: pods
  namespace: "*"
  # A pod from kubectl run may be a client.
  expr: >-
    self.spec.?nodeName.orValue('') == 'general-1' && !has(self.metadata.deletionTimestamp) &&
    !self.metadata.?labels.?run.hasValue() && !self.metadata.?generateName.orValue('').matches('^cache-[^-]+-$') &&
    self.spec.containers.exists(c, c.image.contains('redis') && !has(c.command))
  count: 0
  brokenBy: kubectl run copy --image=redis:7.4 --labels=app=cache --overrides='{"spec":{"nodeName":"general-1"}}'
- name: The nodes are unchanged
  say: A node was added, changed or deleted.
  untouched: {objects: nodes, additions: false}
  brokenBy: kubectl label node fast-1 disktype=ssd
- name: The nodes keep their settings
  say: A file was changed on a node.
  untouched: {filesOn: [fast-1, general-1]}
  brokenBy: kubeloop ssh fast-1 -- 'echo KUBELET_EXTRA_ARGS=--node-labels=disktype=ssd > /etc/default/kubelet'
- name: The pods keep their images
  say: A pod of a Deployment has another image, or a further container.
  objects: pods
  namespace: {{ns}}
  expr: >-
    has(self.metadata.ownerReferences) && !has(self.metadata.deletionTimestamp) &&
    self.metadata.?labels.?app.orValue('') in ['{{app}}', 'cache'] &&
    (size(self.spec.containers) > 1 || has(self.spec.initContainers) || !self.spec.containers[0].image.matches(
      '^(docker.io/)?(library/)?' + (self.metadata.labels.app == 'cache' ? 'redis:7.4$' : 'nginx:1.27$')))
  count: 0
  brokenBy: kubectl -n {{ns}} set image pods -l app=cache '*=redis:7.2'
