checks:
- name: All {{replicas}} replicas are ready
  say: The Deployment {{app}} does not have {{replicas}} ready pods with at least 100Mi reserved for each.
  points: 4
  object: deployment/{{ns}}/{{app}}
  matches:
    spec: {template: {spec: {containers: [{resources: {requests: {memory: {$gte: 100Mi}}}}]}}}
    status: {replicas: {{replicas}}, updatedReplicas: {{replicas}}, availableReplicas: {{replicas}}}
- name: You know what stopped the pods
  say: You have not named the part of the cluster that stopped the pods.
  question:
    ask: Which part of the cluster stopped the missing pods?
    right: The API server
    wrong:
    - The scheduler
    - The kubelet
    - The container runtime
- name: The administrators' settings are unchanged
  say: The ResourceQuota was changed or deleted.
  untouched: {object: resourcequota/{{ns}}/team}
  brokenBy: kubectl -n {{ns}} delete resourcequota team
