keepHealthy: {afterRestart: true}
checks:
- name: The rollout is complete
  say: The Deployment {{app}} does not yet run two ready pods of version {{major}}.1 and no others.
  points: 3
  object: deployment/{{ns}}/{{app}}
  matches:
    spec: {replicas: 2}
    status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}
- name: No old pod is left
  say: A pod of version {{major}}.0 still runs, or a pod behind the Service is not of version {{major}}.1.
  objects: pods
  namespace: {{ns}}
  expr: >-
    !has(self.metadata.deletionTimestamp) &&
    (self.spec.containers.exists(c, c.image.endsWith('/{{app}}:{{major}}.0')) ||
      self.metadata.?labels.?app.orValue('') == '{{app}}' &&
        !self.spec.containers.exists(c, c.image.endsWith('/{{app}}:{{major}}.1')))
  count: 0
- name: The next rollout can finish
  say: The next rollout would hang again, or would stop both pods at once.
  points: 2
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      paused: {$ne: true}
      strategy:
        rollingUpdate:
          $in:    # each of these lets exactly one of two pods be unavailable
          - {maxUnavailable: 1}
          - {maxUnavailable: {$regex: "^[5-9][0-9]%$"}}
          - {maxSurge: {$in: [0, "0%"]}, maxUnavailable: {$regex: "^[0-9]{1,2}%$"}}
- name: The pod template is unchanged
  say: The Deployment was deleted, or changed in more than how it rolls out.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow:
    - metadata.labels
    - spec.strategy
    - spec.replicas
    - spec.paused
    - spec.progressDeadlineSeconds
    - spec.minReadySeconds
    - spec.revisionHistoryLimit
  brokenBy: kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=100m
- name: The Service is unchanged
  say: The Service {{app}} was changed or deleted.
  untouched: {object: service/{{ns}}/{{app}}, allow: [metadata.labels]}
  brokenBy: kubectl -n {{ns}} set selector service {{app}} app=other
- name: The Service was never down
  say: For a moment, the Service {{app}} had no ready pod.
  history: {always: {noDowntime: {service: {{ns}}/{{app}}}}}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=0
- name: There are no more nodes
  say: A node was added or enlarged.
  objects: nodes
  expr: size(objects) == 1 && objects[0].status.capacity.cpu == '2'
  brokenBy: |
    echo '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "extra"}}' | kubectl create -f -
- name: The node still accepts new pods
  say: A taint keeps the pods of the next rollout away from the node.
  objects: nodes
  expr: self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule')
  count: {$gte: 1}
  brokenBy: kubectl taint nodes --all reserved=yes:NoSchedule
