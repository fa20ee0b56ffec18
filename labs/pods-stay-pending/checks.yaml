checks:
- name: The pod of {{app}} runs with its CPU reserved
  say: The Deployment {{app}} does not have one ready pod with {{cpu}} millicores reserved.
  object: deployment/{{ns}}/{{app}}
  matches:
    spec: {template: {spec: {containers: [{resources: {requests: {cpu: {{cpu}}m}}}]}}}
    status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}
- name: The pod of cache runs, and is tied to an SSD
  say: The Deployment cache has no ready pod that is restricted to nodes with an SSD.
  objects: pods
  namespace: {{ns}}
  selector: app=cache
  condition: Ready
  count: {$gte: 1}
  matches:
    metadata: {ownerReferences: [{kind: ReplicaSet}]}
    spec:
      $in:
      - {nodeName: fast-1, nodeSelector: {disk: ssd}}
      - {nodeName: fast-1, nodeSelector: {kubernetes.io/hostname: fast-1}}
      - {nodeName: fast-1, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {$exists: true}}}}
- name: The nodes are unchanged
  say: A node was changed or deleted.
  untouched: {objects: nodes}
  brokenBy: kubectl label node fast-1 disktype=ssd
