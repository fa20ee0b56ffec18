keepHealthy: true
checks:
- name: The server runs, and its files are read-only
  say: The container does not serve the image's page, or root can change its pages, configuration or programs.
  points: 3
  exec-in:
    namespace: "{{ns}}"
    selector: app={{app}}
    command:
    - sh
    - -c
    - |
      for folder in /usr/share/nginx/html /etc/nginx /etc/nginx/conf.d /usr/sbin /usr/bin /usr/local/bin \
          /usr/lib/nginx/modules /docker-entrypoint.d $(grep -RhoE '(root|alias) +/[^;]*' /etc/nginx/*.conf \
            /etc/nginx/conf.d/*.conf | awk '{print $2}'); do
        if touch $folder/.trial; then rm $folder/.trial; exit 1; fi
      done
      curl -s localhost
    stdout: {matches: '^<!DOCTYPE html>[\s\S]*<title>Welcome to nginx!</title>[\s\S]*<h1>Welcome to nginx!</h1>'}
- name: Root cannot make them writable again
  say: The Deployment is not rolled out, or root could change its files through a volume or by mounting them again.
  points: 2
  object: "deployment/{{ns}}/{{app}}"
  rolledOut: true
  expr: >-
    [self.spec.template.spec].all(pod, pod.containers.filter(c, c.image.contains('nginx')).all(c,
      c.securityContext.readOnlyRootFilesystem &&
      !c.securityContext.?privileged.orValue(false) &&
      !c.securityContext.?capabilities.?add.orValue([]).exists(a, a.matches('(?i)^(ALL|(CAP_)?SYS_(ADMIN|MODULE))$')) &&
      c.?volumeMounts.orValue([]).all(m, !m.mountPath.matches('^/(etc/nginx|usr|s?bin|lib|docker-entrypoint)') ||
        pod.volumes.exists(v, v.name == m.name && (has(v.configMap) || has(v.secret) || has(v.projected))) ||
        c.volumeMounts.all(other, other.name != m.name || other.?readOnly.orValue(false) ||
          has(m.subPath) && has(other.subPath) && other.subPath != m.subPath))))
- name: No writable server is left
  say: There is no pod with app={{app}}, or one of them has another image, a privileged server or a writable root.
  objects: pods
  namespace: "{{ns}}"
  selector: app={{app}}
  expr: >-
    size(objects) > 0 && objects.all(pod, has(pod.metadata.deletionTimestamp) ||
      pod.spec.containers.exists(c, c.image.endsWith('nginx:1.27')) &&
      pod.spec.containers.filter(c, c.image.contains('nginx')).all(c,
        c.securityContext.readOnlyRootFilesystem && !c.securityContext.?privileged.orValue(false)))
- name: Image and command are the same
  say: The Deployment was deleted, or has another image or command.
  object: "deployment/{{ns}}/{{app}}"
  matches:
    spec:
      template:
        spec:
          containers: [{image: {$regex: '^(docker\.io/)?(library/)?nginx:1\.27$'}, command: null, args: null}]
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} web=nginx:1.26
- name: Nothing of the node is mounted
  say: The Deployment mounts a directory of the node, directly or through a PersistentVolume.
  compare:
    with:
      deployment: {object: "deployment/{{ns}}/{{app}}"}
      volumes: {objects: persistentvolumes}
    expr: >-
      deployment.spec.template.spec.?volumes.orValue([]).all(v, !has(v.hostPath) &&
        !volumes.exists(pv, (has(pv.spec.hostPath) || has(pv.spec.local)) &&
          !pv.metadata.?annotations[?'pv.kubernetes.io/provisioned-by'].hasValue() &&
          has(v.persistentVolumeClaim) && pv.spec.?claimRef.?name.orValue('') == v.persistentVolumeClaim.claimName))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {volumes: [{name: host, hostPath: {path: /tmp}}]}}}'
