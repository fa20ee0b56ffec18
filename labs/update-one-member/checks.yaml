keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The last member runs the new version
  say: The pod {{app}}-2 is not ready with nginx:1.27.
  object: pod/{{ns}}/{{app}}-2
  condition: Ready
  matches:
    spec: &new
      containers:
        $any: {image: {$regex: '^((index\.)?docker\.io/)?(library/)?nginx:1\.27$'}}
        $none: {image: {$regex: 'nginx:1\.26$'}}
- name: The new version answers
  say: nginx 1.27 does not answer in the pod {{app}}-2.
  exec-in:
    namespace: {{ns}}
    pod: {{app}}-2
    command: [sh, -c, "{ curl -sI localhost || wget -S -O /dev/null localhost; } 2>&1"]
    stdout: {contains: nginx/1.27}
- name: The last member keeps the new version
  say: The StatefulSet does not have 3 members, of which only {{app}}-2 would soon come back with the new version.
  object: statefulset/{{ns}}/{{app}}
  matches: {spec: {replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}, template: {spec: *new}}}
  # A member is created only once the earlier ones have been ready for minReadySeconds, and perhaps on another node.
  expr: >-
    self.spec.?ordinals.?start.orValue(0) == 0 && self.status.replicas == 3 && self.status.updatedReplicas >= 1 &&
    self.spec.?minReadySeconds.orValue(0) <= 600 &&
    self.spec.template.spec.containers.all(c, c.imagePullPolicy != 'Never')
- name: The other members would come back with the old version
  say: The StatefulSet has no update, or no longer has the old version for the other members.
  compare:
    with:
      members: {object: statefulset/{{ns}}/{{app}}}
      revisions: {objects: controllerrevisions, namespace: {{ns}}}
    # The members below the partition are created from the current revision.
    expr: >-
      members.status.currentRevision != members.status.updateRevision &&
      revisions.exists(r, r.metadata.name == members.status.currentRevision &&
        r.data.spec.template.spec.containers.all(c, c.image.endsWith('nginx:1.26')))
- name: The other members keep the old version
  say: Another member got a version other than nginx:1.26.
  history:
    never:
      objects: pods
      namespace: {{ns}}
      selector: "apps.kubernetes.io/pod-index in (0,1)"
      expr: "!self.spec.containers[0].image.matches('^((index[.])?docker[.]io/)?(library/)?nginx:1[.]26$')"
      count: {$gte: 1}
  brokenBy: kubectl -n {{ns}} set image pod/{{app}}-0 main=nginx:1.27
- name: No member was added
  say: The StatefulSet has had more than three members.
  history: {never: {objects: statefulsets, namespace: {{ns}}, matches: {spec: {replicas: {$gt: 3}}}, count: {$gte: 1}}}
  brokenBy: kubectl -n {{ns}} scale statefulset {{app}} --replicas=4
- name: No pod has joined the members
  say: More than three pods have had the label of the members.
  history: {never: {objects: pods, namespace: {{ns}}, selector: "app={{app}}", count: {$gt: 3}}}
  brokenBy: kubectl -n {{ns}} run extra --image=nginx:1.27 --labels=app={{app}}
