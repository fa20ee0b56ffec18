keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # Its pods are preempted.
  except: [deployment/default/batch]
checks:
- name: The pod of {{app}} runs with its two CPUs, and may preempt
  say: No pod of {{app}} is ready, has two CPUs reserved, and may preempt the batch pods, or none is left to preempt.
  points: 2
  objects: pods
  namespace: default
  # A default class would also lift the new pods of batch, which could then no longer be preempted.
  expr: >-
    objects.exists(pod, pod.metadata.?labels.?app.orValue('') == '{{app}}' &&
      pod.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'ReplicaSet') &&
      pod.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True') &&
      (pod.spec.?resources.?requests.?cpu.orValue('') == '2' ||
        pod.spec.containers.exists(c, c.?resources.?requests.?cpu.orValue('') == '2')) &&
      pod.spec.preemptionPolicy == 'PreemptLowerPriority' &&
      [objects.map(other, other.metadata.?labels.?app.orValue('') == 'batch', other.spec)].all(batch,
        batch.exists(b, has(b.nodeName)) && batch.all(b, b.?priority.orValue(0) < pod.spec.priority)))
- name: Later pods of {{app}} may preempt too
  say: The Deployment {{app}} is not rolled out, names no suitable PriorityClass, or may run on other nodes than before.
  object: deployment/default/{{app}}
  rolledOut: true
  expr: >-
    !self.spec.template.spec.priorityClassName.matches('^(high$|system-)') &&
    ['nodeName', 'nodeSelector', 'runtimeClassName'].all(field,
      !(field in self.spec.template.spec) || size(self.spec.template.spec[field]) == 0) &&
    self.spec.template.spec.?affinity.orValue({}).all(kind, rules, rules.all(key, key.startsWith('preferred'))) &&
    self.spec.template.spec.?tolerations.orValue([]).all(t, has(t.tolerationSeconds) &&
      t.key in ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable']) &&
    self.spec.template.spec.?topologySpreadConstraints.orValue([]).all(c, c.whenUnsatisfiable == 'ScheduleAnyway')
- name: The PriorityClass exists
  say: No PriorityClass other than the default and those of the system allows preemption of batch work.
  objects: priorityclasses
  expr: >-
    !self.metadata.name.startsWith('system-') && !self.?globalDefault.orValue(false) &&
    self.preemptionPolicy == 'PreemptLowerPriority'
  count: {$gte: 1}
- name: The next pod of {{app}} would outrank the next pod of batch
  say: A new pod of {{app}} would be rejected, or could not preempt a new pod of batch.
  # Dry runs show what the PriorityClasses give to new pods. Only a kubeadm cluster has a node that can send them.
  onNode:
    node: controlplane
    run: |
      admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s -n default "$@"; }
      next_pod() {
        admin get deployment "$1" -o json |
          jq '{apiVersion: "v1", kind: "Pod", metadata: {generateName: "next-"}, spec: .spec.template.spec}' |
          admin create --dry-run=server -o json -f -
      }
      { next_pod {{app}}; next_pod batch; } | jq -es 'map(.spec) | length == 2 and
        .[0].preemptionPolicy == "PreemptLowerPriority" and .[0].priority > .[1].priority'
- name: The scheduler has made the room
  say: The scheduler has not preempted any pod.
  events: {reason: Preempted, count: {$gte: 1}}
- name: The application is the same
  say: The Deployment {{app}} runs another image or command than before.
  objects: deployments
  namespace: default
  expr: >-
    self.metadata.name == '{{app}}' && !self.spec.template.spec.containers.exists(c,
      c.image.matches('^((index[.])?docker[.]io/)?(library/)?nginx:1[.]27$') &&
      (c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches('^$|nginx'))
  count: 0
  brokenBy: kubectl set image deployment/{{app}} main=httpd:2.4
- name: The Deployment batch is unchanged
  say: The Deployment batch was changed or deleted, at least for a moment.
  untouched: {object: deployment/default/batch, always: true}
  brokenBy: kubectl scale deployment batch --replicas=3 && kubectl scale deployment batch --replicas=4
- name: The PriorityClass high is unchanged
  say: The PriorityClass high was changed or deleted, at least for a moment.
  untouched: {object: priorityclass/high, always: true}
  brokenBy: kubectl get priorityclass high -o json | kubectl replace --force -f -
- name: The system's PriorityClasses are not used
  say: A pod in the namespace default has a system- PriorityClass.
  objects: pods
  namespace: default
  expr: self.spec.?priorityClassName.orValue('').startsWith('system-') && !has(self.metadata.deletionTimestamp)
  count: 0
  brokenBy: kubectl run holder --image=nginx:1.27 --overrides='{"spec":{"priorityClassName":"system-node-critical"}}'
- name: The nodes are unchanged
  say: A node was added, deleted or cordoned, or has other taints.
  untouched: {objects: nodes, additions: false, allow: [metadata.labels]}
  brokenBy: kubectl taint node node-1 reserved=yes:NoSchedule
- name: The files of the nodes are unchanged
  say: A file on a node was changed, added or deleted.
  untouched: {filesOn: [controlplane, node-1, node-2]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=1 > /etc/default/kubelet'
- name: The control plane node stays reserved
  say: A pod of the namespace default runs on controlplane.
  objects: pods
  namespace: default
  expr: >-
    self.spec.?nodeName.orValue('') == 'controlplane' && !has(self.metadata.deletionTimestamp) &&
    !self.metadata.name.startsWith('node-debugger-')
  count: 0
  brokenBy: kubectl run guest --image=nginx:1.27 --overrides='{"spec":{"nodeName":"controlplane"}}'
- name: The PriorityClass high keeps its rank
  say: Pods without a PriorityClass now rank at least as high as those of the class high.
  objects: priorityclasses
  matches: {globalDefault: true, value: {$gte: 1000}}
  count: 0
  brokenBy: kubectl create priorityclass usual --value=1000 --global-default
