keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The database runs with its volume
  say: No pod of {{app}} is ready and runs with the PVC data on the node of its volume, or it tolerates too much.
  points: 2
  objects: pods
  selector: app={{app}}
  condition: Ready
  count: 1
  matches: {spec: {nodeName: east-1, volumes: [{persistentVolumeClaim: {claimName: data}}]}}
  expr: >-
    self.spec.tolerations.all(t, t.?key.orValue('') == 'dedicated' ||
      t.?key.orValue('') in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'] && has(t.tolerationSeconds))
- name: Only one database uses the volume
  say: No database runs with the PVC data, or more than one does.
  objects: pods
  condition: Ready
  count: 1
  # A pod that only inspects the volume has another image or command.
  matches:
    metadata: {deletionTimestamp: null}
    spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}
  expr: >-
    self.spec.containers.exists(c, c.image.contains('redis') &&
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('^$|^-|^[^ ]*[.]conf|redis-server'))
- name: Its next pod can run there too
  say: The rules of the Deployment keep its next pod from the node of its volume.
  object: deployment/default/{{app}}
  matches:
    spec:
      template:
        spec:
          $allowsNode:
            name: east-1
            labels: {topology.kubernetes.io/zone: east}
            taints: [{key: dedicated, value: databases, effect: NoSchedule}]
  # It must not depend on other pods, nor avoid the old pod if a rollout keeps that one running.
  expr: >-
    self.spec.template.spec.?affinity.orValue({}).all(kind, rules, kind == 'nodeAffinity' ||
      rules.?requiredDuringSchedulingIgnoredDuringExecution.orValue([]).all(term,
        term.?labelSelector.?matchLabels.?app.orValue('') == '{{app}}' ||
        term.?labelSelector.?matchExpressions.orValue([]).exists(e, e.operator == 'In' && '{{app}}' in e.values)
          ? kind == 'podAffinity' || [self.spec.strategy].all(s, s.type == 'Recreate' ||
            string(s.rollingUpdate.maxSurge) in ['0', '0%'] ||
            string(s.rollingUpdate.maxUnavailable).matches('^([1-9][0-9]*|100%)$'))
          : kind == 'podAntiAffinity'))
- name: The Deployment runs the database
  say: The Deployment {{app}} has not rolled out one ready pod.
  object: deployment/default/{{app}}
  rolledOut: true
  matches: {status: {readyReplicas: 1}}
- name: The database is unchanged
  say: The Deployment {{app}} was deleted, or changed in more than its rules for scheduling and its update strategy.
  untouched:
    object: deployment/default/{{app}}
    allow:
    - spec.strategy
    - spec.template.spec.nodeSelector
    - spec.template.spec.affinity
    - spec.template.spec.tolerations
    - spec.template.spec.topologySpreadConstraints
  brokenBy: kubectl set image deployment/{{app}} main=nginx:1.27
- name: The volume is unchanged
  say: The PersistentVolume disk-1 was changed or deleted.
  untouched: {object: pv/disk-1, always: true}
  brokenBy: kubectl delete pv disk-1 --wait=false
- name: The PVC is unchanged
  say: The PVC data was changed or deleted.
  untouched: {object: persistentvolumeclaim/default/data, always: true}
  brokenBy: kubectl label pvc data moved=yes
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes, always: true}
  brokenBy: kubectl taint node east-1 dedicated- && kubectl taint node east-1 dedicated=databases:NoSchedule
- name: The nodes' files are unchanged
  say: A configuration file of a node was added, changed or removed.
  untouched: {filesOn: [west-1, west-2, east-1]}
  brokenBy: kubeloop ssh east-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 > /etc/default/kubelet'
- name: Other taints still keep the pod away
  say: The pod of {{app}} also tolerates or bypasses taints that it does not need to.
  object: deployment/default/{{app}}
  matches:
    spec:
      template:
        spec:
          $refusesNode:
            name: east-1
            labels: {topology.kubernetes.io/zone: east}
            taints: [{key: maintenance, effect: NoSchedule}]
  expr: >-
    self.spec.template.spec.?tolerations.orValue([]).all(t,
      t.?key.orValue('') == 'dedicated' ||
      (t.?key.orValue('') in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'] &&
        has(t.tolerationSeconds)))
  brokenBy: kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'
