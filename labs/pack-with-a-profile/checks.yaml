keepHealthy: {afterRestart: true}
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
  say: The Deployment {{app}} has no ready pod, or no scheduler would place its next one.
  points: 2
  object: deployment/default/{{app}}
  matches:
    spec: {template: {spec: {schedulerName: {$in: [bin-packing, default-scheduler]}}}}
    status: {availableReplicas: 1}
- name: Only the profile of workers has changed
  say: More than the profile of the Deployment workers was changed.
  untouched: {object: deployment/default/workers, allow: [spec.template.spec.schedulerName]}
  brokenBy: kubectl scale deployment workers --replicas=1
- name: Only the profile of {{app}} has changed
  say: More than the profile of the Deployment {{app}} was changed.
  untouched: {object: deployment/default/{{app}}, allow: [spec.template.spec.schedulerName]}
  brokenBy: kubectl set resources deployment {{app}} --requests=cpu=1
- name: The nodes are unchanged
  say: A node was deleted, or is tainted or cordoned.
  untouched: {objects: nodes, allow: [metadata.labels]}
  brokenBy: kubectl taint node node-1 reserved=yes:NoSchedule
