keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The old volume has a PVC again
  say: The cluster does not have exactly one PVC, bound to the old volume with an access mode for writing.
  points: 2
  objects: pvc
  namespace: "*"
  # A volume that is reserved for a PVC is bound whatever access modes the PVC asks for.
  expr: >-
    size(objects) == 1 && objects.all(pvc, pvc.spec.volumeName == 'share' && pvc.status.phase == 'Bound' &&
      !has(pvc.metadata.deletionTimestamp) && pvc.spec.accessModes.exists(mode, mode.startsWith('ReadWrite')))
- name: The application runs, and the other volume is free
  say: The Deployment {{app}} has not rolled out a ready pod, or the volume that it does not need is not Available.
  compare:
    with:
      app: {object: "deployment/{{ns}}/{{app}}"}
      spare: {object: pv/spare}
    expr: >-
      app.status.observedGeneration == app.metadata.generation && app.spec.replicas == 1 &&
      [app.status.replicas, app.status.updatedReplicas, app.status.availableReplicas] == [1, 1, 1] &&
      spare.status.phase == 'Available'
- name: The application has its data
  say: No pod of {{app}} finds /data/book with exactly its old content.
  points: 3
  exec-in: {namespace: {{ns}}, selector: app={{app}}, command: [cat, /data/book], stdout: {equals: "entry {{number}}"}}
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
- name: The volumes have their settings
  say: A PersistentVolume was added, or changed in more than the PVC that it belongs to.
  untouched: {objects: pv, allow: [spec.claimRef, metadata.labels], additions: false}
  brokenBy: kubectl patch pv share -p '{"spec":{"mountOptions":["ro"]}}'
- name: No annotation overrides a setting
  say: An annotation changes the class, mount options or group of a PersistentVolume.
  objects: pv
  expr: >-
    self.metadata.?annotations.orValue({}).exists(key, value,
      key.matches('^(volume|pv).beta.kubernetes.io/') && value != 'nas')
  count: 0
  brokenBy: kubectl annotate pv spare volume.beta.kubernetes.io/mount-options=ro
