keepHealthy: {afterRestart: true, strict: true}
checks:
- name: All members are ready
  say: The StatefulSet {{app}} does not have three ready members with nginx:1.26, or its next pod may not work.
  points: 2
  compare:
    with:
      set: {object: "statefulset/{{ns}}/{{app}}"}
      pods: {objects: pods, namespace: {{ns}}, selector: "app={{app}},statefulset.kubernetes.io/pod-name"}
      before: {object: "statefulset/{{ns}}/{{app}}", atStart: true}
    # A changed template must have shown in a pod that it works.
    expr: >-
      set.spec.replicas == 3 && set.status.readyReplicas == 3 && size(pods) == 3 &&
      pods.all(pod, !has(pod.metadata.deletionTimestamp) &&
        pod.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')) &&
      (pods + [set.spec.template]).all(pod,
        pod.spec.containers.exists(c, c.image.matches('^((index.)?docker.io/)?(library/)?nginx:1.26$'))) &&
      [set.spec.template.spec].all(next, next == before.spec.template.spec ||
        set.status.observedGeneration == set.metadata.generation && set.status.updatedReplicas > 0 &&
        next.containers.all(c, c.imagePullPolicy != 'Never'))
- name: All members serve
  say: The server of a member does not accept connections.
  reaches: {namespace: {{ns}}, selector: "app={{app}},statefulset.kubernetes.io/pod-name", to: "127.0.0.1:80"}
- name: You know the cause
  say: Your answer about the rollback is wrong or missing.
  question:
    ask: Why did the rollback not replace the broken pod?
    right: The controller updates no member until all of them are ready.
    wrong:
    - The old revision had been deleted.
    - A rollback changes only the pod with the ordinal 0.
    - The node had cached the wrong image.
- name: The majority was kept
  say: For a moment, fewer than two members were ready.
  history:
    always:
      noDowntime: {selector: "app={{app}},statefulset.kubernetes.io/pod-name", namespace: {{ns}}, minReady: 2}
  brokenBy: kubectl -n {{ns}} delete pods --all
- name: Every node takes members
  say: A node has a taint that keeps new pods away.
  objects: nodes
  expr: self.spec.?taints.orValue([]).exists(taint, taint.effect != 'PreferNoSchedule')
  count: 0
  brokenBy: kubectl taint node node-2 suspect=yes:NoSchedule
- name: The members can run on any node
  say: The template of {{app}} excludes a node.
  objects: statefulsets
  namespace: {{ns}}
  matches:
    spec:
      template:
        spec:
          $in:
          - $refusesNode: {name: node-1}
          - $refusesNode: {name: node-2}
          - affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {$exists: true}}}
  count: 0
  brokenBy: "kubectl -n {{ns}} patch statefulset {{app}} -p 'spec: {template: {spec: {nodeName: node-1}}}'"
