keepHealthy: {afterRestart: true}
checks:
- name: The old volume has a PVC again
  say: The namespace does not have exactly one PVC, bound to the old volume with an access mode for writing.
  points: 2
  objects: pvc
  namespace: {{ns}}
  # A volume that is reserved for a PVC is bound whatever access modes the PVC asks for.
  expr: >-
    size(objects) == 1 && objects.all(pvc, pvc.spec.volumeName == 'share' && pvc.status.phase == 'Bound' &&
      !has(pvc.metadata.deletionTimestamp) && pvc.spec.accessModes.exists(mode, mode.startsWith('ReadWrite')))
- name: The application runs
  say: The Deployment {{app}} has not rolled out a ready pod.
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches: {status: {availableReplicas: 1}}
- name: The application has its data
  say: No pod of {{app}} finds the old /data/book.
  points: 3
  exec-in: {namespace: {{ns}}, selector: app={{app}}, command: [cat, /data/book], stdout: {contains: "entry {{number}}"}}
- name: The volumes were kept
  say: A PersistentVolume was deleted.
  untouched: {objects: pv, allow: [spec, metadata.labels], always: true}
  brokenBy: kubectl delete pv share --wait=false
- name: The application is unchanged
  say: The Deployment {{app}} was deleted, or changed in more than the name of its PVC and its update strategy.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow: [spec.strategy, spec.replicas, spec.template.spec.volumes.0.persistentVolumeClaim.claimName]
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} app=httpd:2.4
- name: The old volume can be written to
  say: The old volume is set to be mounted read-only.
  objects: pv
  expr: >-
    self.metadata.name == 'share' &&
    ('ro' in self.spec.?mountOptions.orValue([]).join(',').split(',') || self.spec.?nfs.?readOnly.orValue(false))
  count: 0
  brokenBy: kubectl patch pv share -p '{"spec":{"mountOptions":["ro"]}}'
