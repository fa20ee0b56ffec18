keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The Deployment demands an even spread over the zones
  say: No constraint of the pod template enforces an even spread over the zones, or one counts other pods too.
  object: deployment/default/{{app}}
  matches:
    spec:
      template:
        spec:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
    status: {replicas: 3, updatedReplicas: 3, availableReplicas: 3}
  # The constraint must count the pods of this Deployment, and no others.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    [self.spec.template.metadata.labels].all(labels, self.spec.template.spec.topologySpreadConstraints.all(c,
      c.whenUnsatisfiable != 'DoNotSchedule' || !has(c.labelSelector) ||
      c.labelSelector.?matchLabels.orValue({}).size() +
        c.labelSelector.?matchExpressions.orValue([]).filter(e, e.operator == 'In' && size(e.values) == 1 ||
          e.operator == 'Exists' && !(e.key in ['app', 'pod-template-hash'])).size() +
        c.?matchLabelKeys.orValue([]).filter(key, key in labels || key == 'pod-template-hash').size() > 0) &&
    self.spec.template.spec.topologySpreadConstraints.exists(c,
      c.topologyKey == 'topology.kubernetes.io/zone' && c.maxSkew == 1 &&
      c.whenUnsatisfiable == 'DoNotSchedule' && has(c.labelSelector) &&
      c.labelSelector.?matchLabels.orValue({}).all(key, key in labels && labels[key] == c.labelSelector.matchLabels[key]) &&
      c.labelSelector.?matchExpressions.orValue([]).all(e,
        e.key == 'pod-template-hash' ? e.operator == 'Exists' :
        (e.operator in ['In', 'Exists']) == (e.key in labels && (!has(e.values) || labels[e.key] in e.values)))))
- name: The replicas are spread evenly
  say: One zone has at least two replicas more than another.
  placement: {selector: "app={{app}},pod-template-hash", spread: {topologyKey: zone, maxSkew: 1}}
- name: No replica was left behind
  say: A former replica of {{app}} still runs outside the Deployment.
  objects: pods
  namespace: default
  matches: {metadata: {generateName: {$regex: "^{{app}}-"}, ownerReferences: null, deletionTimestamp: null}}
  count: 0
  brokenBy: kubectl label pods -l app={{app}} pod-template-hash-
- name: The pods of other applications do not count
  say: The constraint for the zones also counts a pod of another application.
  compare:
    with:
      deployment: {object: "deployment/default/{{app}}"}
      others: {objects: pods, namespace: default, selector: "!pod-template-hash"}
    # There is no other Deployment, so only its own pods have the hash.
    expr: >-
      [deployment.spec.template].all(own, own.spec.?topologySpreadConstraints.orValue([]).all(c,
        c.topologyKey != 'topology.kubernetes.io/zone' || !has(c.labelSelector) ||
        !others.filter(p, !has(p.metadata.deletionTimestamp)).map(p, p.metadata.?labels.orValue({})).exists(labels,
          labels.?app.orValue('') != '{{app}}' &&
          c.labelSelector.?matchLabels.orValue({}).all(key, value, key in labels && labels[key] == value) &&
          c.labelSelector.?matchExpressions.orValue([]).all(e,
            (e.operator in ['In', 'Exists']) == (e.key in labels && (!has(e.values) || labels[e.key] in e.values))) &&
          c.?matchLabelKeys.orValue([]).all(key, key != 'pod-template-hash' &&
            (!(key in own.metadata.labels) || labels[?key] == own.metadata.labels[?key])))))
  brokenBy: |
    kubectl run other --image=nginx:1.27
    kubectl patch deployment {{app}} -p '
    spec: {template: {spec: {topologySpreadConstraints: [
      {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: null}, matchLabelKeys: null}]}}}'
- name: The application is the same
  say: The container of {{app}} was changed, or there is another Deployment.
  compare:
    with:
      before: {object: "deployment/default/{{app}}", atStart: true}
      now: {objects: deployments, namespace: "*"}
    expr: size(now) == 1 && now.all(d, d.spec.template.spec.containers == before.spec.template.spec.containers)
  brokenBy: kubectl set image deployment/{{app}} main=nginx:1.26
- name: The nodes are unchanged
  say: A node was changed or deleted, at least for a while.
  untouched: {objects: nodes, always: true}
  brokenBy: kubectl cordon fast-1 && kubectl uncordon fast-1
- name: The nodes keep their files
  say: A file on a node was added, changed or deleted.
  untouched: {filesOn: [fast-1, fast-2, fast-3, plain-1, plain-2]}
  brokenBy: kubeloop ssh plain-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=1 > /etc/default/kubelet'
- name: The Deployment can still grow
  say: A rule of {{app}} allows only one replica in each zone, so a fourth would stay Pending.
  object: deployment/default/{{app}}
  expr: >-
    [self.spec.template.spec].all(pod,
      pod.?topologySpreadConstraints.orValue([]).all(c,
        !c.topologyKey.endsWith('/zone') || c.?minDomains.orValue(1) <= 3) &&
      !pod.?affinity.?podAntiAffinity.?requiredDuringSchedulingIgnoredDuringExecution.orValue([]).exists(term,
        term.topologyKey.endsWith('/zone')))
  brokenBy: |
    kubectl patch deployment {{app}} -p '
    spec: {template: {spec: {topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, minDomains: 5}]}}}'
- name: There is a node for a fourth replica
  say: The rules of {{app}} allow only one replica on each node, and fewer than four nodes.
  compare:
    with:
      deployment: {object: "deployment/default/{{app}}"}
      nodes: {objects: nodes}
    expr: >-
      [deployment.spec.template.spec.?affinity.orValue({})].all(rules,
        !deployment.spec.template.spec.?topologySpreadConstraints.orValue([]).exists(c,
          c.maxSkew == 1 && c.?minDomains.orValue(1) > 3) &&
        !rules.?podAntiAffinity.?requiredDuringSchedulingIgnoredDuringExecution.orValue([]).exists(term,
          term.topologyKey == 'kubernetes.io/hostname') ||
        nodes.map(node, node.metadata).filter(node,
          rules.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([{}]).exists(term,
            term.?matchFields.orValue([]).all(e, (e.operator == 'In') == (node.name in e.values)) &&
            term.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) ==
              (e.key in node.labels && (!has(e.values) || node.labels[e.key] in e.values))))).size() >= 4)
  brokenBy: |
    kubectl patch deployment {{app}} -p '
    spec: {template: {spec: {affinity: {
      nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
        {matchExpressions: [{key: disk, operator: Exists}]}]}},
      podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
        {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{app}}}}}]}}}}}'
- name: A fourth replica would be admitted
  say: The API server refuses a further pod in the namespace default.
  admits:
    object:
      apiVersion: v1
      kind: Pod
      metadata: {name: fourth-replica, namespace: default, labels: {app: "{{app}}"}}
      spec: {containers: [{name: main, image: "nginx:1.27"}]}
  brokenBy: kubectl create quota full --hard=pods=3
- name: There is no autoscaler
  say: A HorizontalPodAutoscaler can change the number of replicas.
  untouched: {objects: hpa, namespace: default, additions: false}
  brokenBy: kubectl autoscale deployment {{app}} --min=1 --max=3
