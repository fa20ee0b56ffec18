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
  untouched: {object: pvc/{{ns}}/data, annotations: false, always: true}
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
- name: No other pod holds the disk
  say: A pod outside the Deployment uses the claim, so a rollout to another node would hang.
  objects: pods
  namespace: {{ns}}
  matches: {spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}}
  expr: >-
    !has(self.metadata.deletionTimestamp) && self.status.phase in ['Pending', 'Running'] &&
    !self.metadata.?ownerReferences.orValue([]).exists(owner,
      owner.name == '{{app}}-' + self.metadata.?labels[?'pod-template-hash'].orValue(''))
  count: 0
  brokenBy: >-
    kubectl -n {{ns}} run test --image=nginx:1.27
    --overrides='{"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}'
- name: No other workload uses the disk
  say: Another workload has the claim in its pod template, even if it runs no pod now.
  compare:
    with:
      replicaSets: {objects: replicasets, namespace: {{ns}}}
      statefulSets: {objects: statefulsets, namespace: {{ns}}}
      cronJobs: {objects: cronjobs, namespace: {{ns}}}
    expr: >-
      (replicaSets.filter(r, !r.metadata.?ownerReferences.orValue([]).exists(owner, owner.name == '{{app}}')) +
        statefulSets + cronJobs.map(c, c.spec.jobTemplate)).all(w,
        w.spec.template.spec.?volumes.orValue([]).all(v, v.?persistentVolumeClaim.?claimName.orValue('') != 'data'))
  brokenBy: |
    kubectl -n {{ns}} create cronjob backup --image=busybox:1.36 --schedule=@yearly &&
      kubectl -n {{ns}} patch cronjob backup -p 'spec: {jobTemplate: {spec: {template: {spec:
        {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}}}'
- name: No autoscaler adds pods
  say: An autoscaler may add pods that need the same disk.
  objects: horizontalpodautoscalers
  namespace: {{ns}}
  matches: {spec: {scaleTargetRef: {name: {{app}}}, maxReplicas: {$gt: 1}}}
  count: 0
  brokenBy: kubectl -n {{ns}} autoscale deployment {{app}} --max=3
- name: The other node takes new pods
  say: node-2 has a taint that keeps the pod of the next rollout away.
  object: node/node-2
  expr: self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule')
  brokenBy: kubectl taint node node-2 reserved=yes:NoSchedule
- name: The node stayed cordoned
  say: node-1 was uncordoned.
  history: {always: {object: node/node-1, matches: {spec: {unschedulable: true}}}}
  brokenBy: kubectl uncordon node-1
