keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The class is as asked
  say: The StorageClass {{class}} is missing, or lacks one of the four properties.
  points: 2
  object: storageclass/{{class}}
  matches: {provisioner: disk.kubeloop.dev, reclaimPolicy: Retain, allowVolumeExpansion: true, volumeBindingMode: WaitForFirstConsumer}
- name: The PVC has its volume
  say: The PVC data will be deleted, or is not bound to {{size}}Gi of the class {{class}}, which one node can write to.
  object: pvc/{{ns}}/data
  matches:
    metadata: {deletionTimestamp: null}
    spec: {storageClassName: {{class}}, volumeMode: Filesystem, accessModes: {$all: [ReadWriteOnce, ReadWriteOncePod]}}
    status: {phase: Bound, capacity: {storage: {$gte: "{{size}}Gi", $lte: "{{size}}Gi"}}}
  expr: self.metadata.?ownerReferences.orValue([]).all(owner, !(owner.kind in ['Pod', 'ReplicaSet']))
- name: The volume will outlive its PVC
  say: The PVC data has no volume from the provisioner that will outlive it.
  objects: pv
  matches:
    metadata: {annotations: {pv.kubernetes.io/provisioned-by: disk.kubeloop.dev}, deletionTimestamp: null}
    spec: {claimRef: {namespace: {{ns}}, name: data}, persistentVolumeReclaimPolicy: Retain}
    status: {phase: Bound}
  count: 1
- name: The application uses the PVC
  say: No ready pod of the application has the PVC as its volume data, writable at /data.
  points: 2
  objects: pods
  namespace: {{ns}}
  condition: Ready
  matches:
    spec: &uses
      volumes: [{name: data, persistentVolumeClaim: {claimName: data, readOnly: {$ne: true}}}]
      containers:
      - image: {$regex: nginx}
        volumeMounts: [{name: data, mountPath: {$regex: "^/data/?$"}, readOnly: {$ne: true}, subPathExpr: null}]
  count: {$gte: 1}
- name: Future pods use the PVC too
  say: The Deployment {{app}} is not rolled out with the PVC as its volume data, writable at /data.
  object: deployment/{{ns}}/{{app}}
  rolledOut: true
  matches: {spec: {template: {spec: *uses}}}
  expr: >-
    self.spec.template.spec.containers.all(c,
      c.?volumeMounts.orValue([]).all(m, m.name == 'data' || !m.mountPath.matches('^/data(/|$)')))
- name: The next rollout can finish
  say: The PVC data is missing, or the new pod of a rollout would wait forever for the old one to release it.
  compare:
    with: {claim: {object: pvc/{{ns}}/data}, deployment: {object: deployment/{{ns}}/{{app}}}}
    expr: >-
      claim.spec.accessModes != ['ReadWriteOncePod'] || [deployment.spec.strategy].all(s, s.type == 'Recreate' ||
        string(s.rollingUpdate.maxSurge) in ['0', '0%'] ||
        string(s.rollingUpdate.maxUnavailable).matches('^([1-9][0-9]*|100%)$'))
- name: The application keeps its own files
  say: A mount covers the application's pages, programs or configuration, or a volume exposes the node's files.
  object: deployment/{{ns}}/{{app}}
  expr: >-
    self.spec.template.spec.?volumes.orValue([]).all(v, !has(v.hostPath)) &&
    self.spec.template.spec.containers[0].?volumeMounts.orValue([]).all(m,
      !m.mountPath.matches('^/(etc|var)?/?$|^/(usr|s?bin|lib|etc/nginx|docker-entrypoint[.].*)(/|$)'))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
    - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: data, mountPath: /usr/share/nginx}}'
- name: The existing class is kept
  say: The StorageClass standard was deleted or replaced by a different one.
  untouched: {object: storageclass/standard, allow: [metadata.labels]}
  brokenBy: kubectl delete storageclass standard
- name: The rest of the Deployment is unchanged
  say: The Deployment {{app}} was deleted, or changed in more than its volumes, their mounts and its update strategy.
  untouched:
    object: deployment/{{ns}}/{{app}}
    allow: [metadata.labels, spec.strategy, spec.template.spec.volumes, spec.template.spec.containers.0.volumeMounts]
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} app=nginx:1.26
- name: There is no other PVC or class, and there is a default class
  say: There is another PVC or another new StorageClass, or no class is the default.
  compare:
    with:
      claims: {objects: pvc, namespace: "*"}
      classes: {objects: storageclasses}
    expr: >-
      claims.all(c, c.metadata.namespace == '{{ns}}' && c.metadata.name == 'data') &&
      classes.all(c, c.metadata.name in ['standard', '{{class}}']) &&
      classes.exists(c, c.metadata.?annotations[?'storageclass.kubernetes.io/is-default-class'].orValue('') == 'true')
  brokenBy: kubectl annotate storageclass --all storageclass.kubernetes.io/is-default-class-
- name: The volume is writable
  say: The volume is mounted read-only, so the application cannot store its files.
  objects: pv
  matches: {spec: {mountOptions: [ro]}, status: {phase: Bound}}
  count: 0
  brokenBy: kubectl patch "$(kubectl get pv -o name)" -p '{"spec":{"mountOptions":["ro"]}}'
