keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The agent runs on node-2
  say: node-2 has no ready pod of {{app}}.
  objects: pods
  namespace: {{ns}}
  matches: {metadata: {ownerReferences: [{kind: DaemonSet, name: {{app}}}]}, spec: {nodeName: node-2}}
  condition: Ready
  count: {$gte: 1}
- name: The agent runs on all nodes
  say: The DaemonSet {{app}} does not have three ready pods that run the agent, or would skip a new node.
  object: daemonset/{{ns}}/{{app}}
  matches:
    spec: {template: {spec: {$allowsNode: {name: added-later, labels: {kubernetes.io/arch: arm64, beta.kubernetes.io/arch: arm64}}}}}
    status: {numberReady: 3, updatedNumberScheduled: {$gte: 1}}
  # With OnDelete, a working pod of an older template may stay.
  expr: self.status.updatedNumberScheduled == 3 || self.spec.updateStrategy.type == 'OnDelete'
- name: The agent is the same
  say: The container of {{app}} or of one of its pods was changed, or there is another DaemonSet.
  compare:
    with:
      before: {objects: daemonsets, namespace: "*", atStart: true}
      now: {objects: daemonsets, namespace: "*"}
      pods: {objects: pods, namespace: "{{ns}}", selector: pod-template-generation}
    expr: >-
      pods.all(pod, has(pod.metadata.deletionTimestamp) || before.exists(old, ['image', 'command', 'args', 'env'].all(
        key, pod.spec.containers.map(c, c[?key]) == old.spec.template.spec.containers.map(c, c[?key])))) &&
      now.all(set, before.exists(old, old.metadata.namespace == set.metadata.namespace &&
        old.metadata.name == set.metadata.name && old.spec.template.spec.containers == set.spec.template.spec.containers))
  brokenBy: kubectl -n {{ns}} set image daemonset/{{app}} main=nginx:1.27
- name: The nodes are unchanged
  say: A node was changed, at least for a moment.
  untouched: {objects: nodes, always: true}
  brokenBy: kubectl taint node node-3 team-
- name: The nodes' files are unchanged
  say: A file on a node was changed, added or deleted.
  untouched: {filesOn: [node-1, node-2, node-3]}
  brokenBy: >-
    kubectl run agent --image=nginx:1.26 --dry-run=client -o yaml |
    kubeloop ssh node-3 -- 'cat > /etc/kubernetes/manifests/agent.yaml'
- name: No second agent runs
  say: A pod that does not belong to the DaemonSet runs the agent.
  objects: pods
  namespace: "*"
  matches: {metadata: {deletionTimestamp: null}, status: {phase: Running}}
  expr: >-
    self.spec.containers.exists(c, c.image.endsWith('nginx:1.26') &&
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('^$|daemon off')) &&
    !self.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'DaemonSet')
  count: 0
  brokenBy: kubectl -n {{ns}} create deployment second --image=nginx:1.26
