checks:
- name: All {{replicas}} replicas are ready
  say: The Deployment {{app}} does not have {{replicas}} ready pods with at least 100Mi reserved for each.
  points: 4
  object: deployment/{{ns}}/{{app}}
  matches:
    spec: {template: {spec: {containers: [{resources: {requests: {memory: {$gte: 100Mi}}}}]}}}
    status: {replicas: {{replicas}}, updatedReplicas: {{replicas}}, availableReplicas: {{replicas}}}
- name: You know what stopped the pods
  say: Your answer about the part of the cluster that stopped the pods is wrong or missing.
  question:
    ask: Which part of the cluster stopped the missing pods?
    right: The API server
    wrong:
    - The scheduler
    - The kubelet
    - The container runtime
- name: The administrators' objects are unchanged
  say: The ResourceQuota was changed or deleted.
  untouched: {object: resourcequota/{{ns}}/team}
  brokenBy: kubectl -n {{ns}} delete resourcequota team
