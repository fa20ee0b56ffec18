keepHealthy: true
checks:
- name: The PVC is bound to the volume
  say: The PVC data is not bound to the volume share, or asks for too little space or a wrong access mode.
  points: 3
  object: pvc/{{ns}}/data
  matches: {spec: {volumeName: share, resources: {requests: {storage: {$gte: 2Gi}}}}, status: {phase: Bound}}
  expr: self.spec.accessModes == ['ReadWriteOnce']
- name: The pod runs with the PVC
  say: The Deployment {{app}} does not have exactly one pod, which is ready and can write to the PVC data in /data.
  points: 2
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches: {spec: {replicas: 1}, status: {availableReplicas: {$gte: 1}}}
  expr: >-
    [self.spec.template.spec].all(pod, pod.containers.exists(c, c.?volumeMounts.orValue([]).exists(m,
      m.mountPath in ['/data', '/data/'] && !m.?readOnly.orValue(false) &&
      pod.volumes.exists(v, v.name == m.name && has(v.persistentVolumeClaim) &&
        v.persistentVolumeClaim.claimName == 'data' &&
        !v.persistentVolumeClaim.?readOnly.orValue(false)))))
- name: The volume is unchanged
  say: The volume share was changed or deleted.
  untouched: {object: pv/share, allow: [spec.claimRef]}
  brokenBy: kubectl patch pv share -p '{"spec":{"capacity":{"storage":"10Gi"}}}'
- name: The volume was kept
  say: The volume share was deleted or replaced.
  history: {kept: pv/share}
  brokenBy: kubectl delete pv share --wait=false
