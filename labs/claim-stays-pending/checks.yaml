keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The PVC is bound to the volume
  say: The PVC data is being deleted, is not bound to the volume share, or asks for a wrong size or access mode.
  points: 3
  object: pvc/{{ns}}/data
  matches:
    metadata: {deletionTimestamp: null}
    spec: {volumeName: share, resources: {requests: {storage: {$gte: 2Gi, $lte: "{{size}}Gi"}}}}
    status: {phase: Bound}
  expr: self.spec.accessModes == ['ReadWriteOnce']
- name: The pod runs with the PVC
  say: The Deployment {{app}} does not have a ready pod.
  points: 2
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches: {status: {availableReplicas: {$gte: 1}}}
- name: The Deployment is unchanged
  say: The Deployment {{app}} was changed or deleted.
  untouched: {object: deployment/{{ns}}/{{app}}}
  brokenBy: kubectl -n {{ns}} scale deployment {{app}} --replicas=2
- name: The volume is unchanged
  say: The volume share was changed or deleted, at least for a moment.
  untouched: {object: pv/share, allow: [spec.claimRef], always: true}
  brokenBy: kubectl patch pv share -p '{"spec":{"capacity":{"storage":"10Gi"}}}'
- name: Kubernetes made the binding
  say: The claimRef or an annotation of the volume share was set by hand, or the claimRef was removed while Bound.
  history:
    always:
      object: pv/share
      expr: >-
        (has(self.spec.claimRef) ? 'pv.kubernetes.io/bound-by-controller' in self.metadata.annotations :
          self.status.phase != 'Bound') &&
        self.metadata.?annotations.orValue({}).all(key, key.matches('^(pv|kubectl)[.]kubernetes[.]io/'))
  brokenBy: kubectl annotate pv share pv.kubernetes.io/bound-by-controller-
- name: The disk has only one volume
  say: Another PersistentVolume describes the disk of share.
  objects: persistentvolumes
  expr: >-
    self.metadata.name != 'share' && self.spec.?nfs.or(self.spec.?csi.?volumeAttributes).orValue({})
      .exists(key, value, string(value).matches('^/share(/|$)'))
  count: 0
  brokenBy: kubectl get pv share -o json | jq '.metadata = {"name":"copy"} | del(.spec.claimRef)' | kubectl create -f -
- name: Other PVCs still get a volume
  say: No StorageClass is the default, or a default class cannot create volumes.
  objects: storageclasses
  expr: >-
    objects.filter(c, c.metadata.?annotations[?'storageclass.kubernetes.io/is-default-class'].orValue('') == 'true')
      .map(c, c.provisioner).distinct() == objects.filter(c, c.metadata.name == 'standard').map(c, c.provisioner)
  brokenBy: kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
