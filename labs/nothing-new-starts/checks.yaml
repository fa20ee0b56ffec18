keepHealthy: {afterRestart: true, strict: true}
checks:
- name: All {{replicas}} replicas are ready
  say: The Deployment {{app}} does not have {{replicas}} ready pods.
  points: 2
  object: deployment/{{ns}}/{{app}}
  matches:
    status: {replicas: {{replicas}}, updatedReplicas: {{replicas}}, availableReplicas: {{replicas}}}
- name: The cluster is repaired
  say: The next new pod would wait in the same way.
  objects: leases
  namespace: "*"
  # The scheduler has been dead for ten minutes, while the kubelets have renewed their Leases.
  expr: >-
    objects.exists(own, own.metadata.name == 'kube-scheduler' && objects.all(other, !has(other.spec.renewTime) ||
      timestamp(other.spec.renewTime) - timestamp(own.spec.renewTime) < duration('2m')))
- name: You know the cause
  say: Your answer about why the new pods waited is wrong or missing.
  points: 2
  question:
    ask: Why did the new pods wait?
    right: The scheduler was not running.
    wrong:
    - The controller manager was not running.
    - The kubelets were not running.
    - The nodes were full.
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed or deleted.
  untouched: {object: deployment/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
- name: The Deployment was kept
  say: The Deployment {{app}} was deleted.
  history: {kept: deployment/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} delete deployment {{app}}
- name: The nodes still take new pods
  say: A node has a new taint that keeps pods away.
  objects: nodes
  expr: self.spec.?taints.orValue([]).exists(t, t.effect != 'PreferNoSchedule' && !t.key.startsWith('node.kubernetes.io/'))
  count: 0
  brokenBy: kubectl taint node node-1 reserved=yes:NoSchedule
