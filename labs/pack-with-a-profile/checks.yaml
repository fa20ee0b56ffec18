keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The workers run with the profile
  say: The three workers do not all run with the profile that packs pods.
  objects: pods
  selector: app=workers
  condition: Ready
  matches: {spec: {schedulerName: bin-packing}}
  count: 3
- name: The workers are packed
  say: The workers run on more than one node.
  placement: {selector: app=workers, sameNode: true}
- name: New workers are packed too
  say: The Deployment workers does not give its pods the profile that packs them.
  object: deployment/default/workers
  matches: {spec: {template: {spec: {schedulerName: bin-packing}}}}
- name: The pod of {{app}} runs
  say: The Deployment {{app}} is not rolled out with a ready pod, or no scheduler would place its next one.
  points: 2
  object: deployment/default/{{app}}
  rolledOut: true
  matches:
    spec: {template: {spec: {schedulerName: {$in: [bin-packing, default-scheduler]}}}}
    status: {availableReplicas: 1}
- name: Only profiles have changed
  say: A Deployment was added or deleted, or changed in more than its profile.
  untouched: {objects: deployments, namespace: "*", allow: [spec.template.spec.schedulerName], additions: false}
  brokenBy: kubectl set resources deployment {{app}} --requests=cpu=1
- name: No extra pod holds CPUs
  say: A pod that belongs to neither Deployment requests CPU.
  objects: pods
  namespace: "*"
  expr: >-
    objects.all(pod, pod.metadata.?ownerReferences.orValue([]).exists(owner,
        pod.metadata.namespace == 'default' && ['workers-', '{{app}}-'].exists(prefix,
          owner.name == prefix + pod.metadata.?labels[?'pod-template-hash'].orValue(''))) ||
      ([pod.spec] + pod.spec.containers + pod.spec.?initContainers.orValue([])).all(part,
        !part.?resources.?requests.?cpu.hasValue()))
  brokenBy: >-
    kubectl run filler --image=nginx:1.27 --override-type=strategic
    --overrides='{"spec":{"containers":[{"name":"filler","resources":{"requests":{"cpu":"1"}}}]}}'
- name: The nodes are unchanged
  say: A node was deleted, or is tainted or cordoned.
  untouched: {objects: nodes, allow: [metadata.labels]}
  brokenBy: kubectl taint node node-1 reserved=yes:NoSchedule
- name: The nodes keep their files
  say: A file on a node was added, changed or deleted.
  untouched: {filesOn: [node-1, node-2, node-3]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=1 > /etc/default/kubelet'
