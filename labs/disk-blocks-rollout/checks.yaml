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
- name: No other ReplicaSet uses the disk
  say: A ReplicaSet outside the Deployment starts pods that use the claim.
  objects: replicasets
  namespace: {{ns}}
  matches:
    spec: {replicas: {$gte: 1}, template: {spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}}}
  expr: size(self.metadata.?ownerReferences.orValue([])) == 0
  count: 0
  brokenBy: kubectl -n {{ns}} label replicasets --all app- && sleep 2 && kubectl -n {{ns}} scale rs --all --replicas=1
- name: No CronJob uses the disk
  say: A CronJob will start pods that use the claim.
  objects: cronjobs
  namespace: {{ns}}
  matches:
    spec:
      suspend: false
      jobTemplate: {spec: {template: {spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}}}}
  count: 0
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
