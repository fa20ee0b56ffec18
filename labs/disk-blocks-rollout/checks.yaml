keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The rollout is complete
  say: The Deployment {{app}} does not yet run one ready pod with the new image and no other.
  points: 3
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches: {status: {replicas: 1, updatedReplicas: 1, availableReplicas: 1}}
- name: The next rollout can finish
  say: The next rollout to another node would hang again.
  points: 2
  object: deployment/{{ns}}/{{app}}
  matches:
    spec:
      strategy:
        $in:
        - {type: Recreate}
        - {rollingUpdate: {maxUnavailable: {$in: [{$gte: 1}, "100%"]}}}
        - {rollingUpdate: {maxSurge: {$in: [0, "0%"]}}}
- name: The pod template is unchanged
  say: The Deployment was deleted, or changed in more than how it rolls out.
  untouched: {object: deployment/{{ns}}/{{app}}, allow: [spec.strategy, spec.replicas, spec.progressDeadlineSeconds, spec.minReadySeconds]}
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} app=nginx:1.27
- name: The volume is unchanged
  say: The PersistentVolume was changed or deleted.
  untouched: {objects: persistentvolumes, always: true}
  brokenBy: kubectl patch $(kubectl get pv -o name) -p '{"spec":{"accessModes":["ReadWriteMany"]}}'
- name: The claim is unchanged
  say: The PersistentVolumeClaim was changed or deleted.
  untouched: {object: pvc/{{ns}}/data, always: true}
  brokenBy: kubectl -n {{ns}} delete pvc data --wait=false
- name: The pods always had their claim
  say: For a moment, the pod template did not use the claim data.
  history:
    never:
      objects: deployments
      namespace: {{ns}}
      expr: >-
        self.metadata.name == '{{app}}' &&
        !self.spec.template.spec.?volumes.orValue([]).exists(v, v.?persistentVolumeClaim.?claimName.orValue('') == 'data')
      count: {$gte: 1}
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} --type=merge -p 'spec: {template: {spec: {volumes: [{name: data, emptyDir: {}}]}}}'
- name: The other node takes new pods
  say: node-2 has a taint that keeps the pod of the next rollout away.
  object: node/node-2
  expr: self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule')
  brokenBy: kubectl taint node node-2 reserved=yes:NoSchedule
- name: The node stayed cordoned
  say: node-1 was uncordoned.
  history: {always: {object: node/node-1, matches: {spec: {unschedulable: true}}}}
  brokenBy: kubectl uncordon node-1
