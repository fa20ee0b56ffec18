keepHealthy: true
checks:
- name: The Deployment demands an even spread over the zones
  say: The pod template has no constraint that enforces an even spread of its pods over the zones.
  object: deployment/default/{{app}}
  matches:
    spec:
      template:
        spec:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
    status: {replicas: 3, updatedReplicas: 3, availableReplicas: 3}
  # The constraint must count the pods of this Deployment.
  expr: >-
    self.status.observedGeneration == self.metadata.generation &&
    [self.spec.template.metadata.labels].all(labels, self.spec.template.spec.topologySpreadConstraints.exists(c,
      c.topologyKey == 'topology.kubernetes.io/zone' && c.maxSkew == 1 &&
      c.whenUnsatisfiable == 'DoNotSchedule' && has(c.labelSelector) &&
      c.labelSelector.?matchLabels.orValue({}).size() + c.labelSelector.?matchExpressions.orValue([]).size() +
        c.?matchLabelKeys.orValue([]).filter(key, key in labels || key == 'pod-template-hash').size() > 0 &&
      c.labelSelector.?matchLabels.orValue({}).all(key, key in labels && labels[key] == c.labelSelector.matchLabels[key]) &&
      c.labelSelector.?matchExpressions.orValue([]).all(e,
        e.key == 'pod-template-hash' ? e.operator == 'Exists' :
        (e.operator in ['In', 'Exists']) == (e.key in labels && (!has(e.values) || labels[e.key] in e.values)))))
- name: The replicas are spread evenly
  say: One zone has at least two replicas more than another.
  placement: {selector: app={{app}}, spread: {topologyKey: zone, maxSkew: 1}}
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl cordon fast-1
- name: No node was closed to pods
  say: A node was cordoned or tainted for a while.
  history:
    always:
      objects: nodes
      expr: >-
        self.spec.?unschedulable.orValue(false) ||
        self.spec.?taints.orValue([]).exists(taint,
          !(taint.key in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable']))
      count: 0
  brokenBy: kubectl cordon fast-1 && kubectl uncordon fast-1
- name: No node was relabelled
  say: For a while, a node had another zone or disk label, or a new label.
  history:
    always:
      objects: nodes
      expr: >-
        objects.map(node, node.metadata.labels['topology.kubernetes.io/zone']) == ['a', 'a', 'a', 'b', 'c'] &&
        objects.map(node, node.metadata.labels.?disk.orValue('')) == ['ssd', 'ssd', 'ssd', '', ''] &&
        objects.all(node, node.metadata.labels.all(key, key.matches('^disk$|(kubernetes[.]io|kubeloop[.]dev)/')))
  brokenBy: kubectl label node fast-1 disk- && kubectl label node fast-1 disk=ssd
- name: The kubelets keep their settings
  say: The configuration of a kubelet was changed.
  onNode:
    node: fast-1
    run: |
      for node in fast-1 fast-2 fast-3 plain-1 plain-2; do
        ssh $node sha256sum -c /var/lib/misc/kubelet.sha256 || exit 1
      done
  brokenBy: kubeloop ssh plain-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=1 > /etc/default/kubelet'
