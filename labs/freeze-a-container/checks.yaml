keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The server runs, and its files are read-only
  say: The container does not serve the image's page, or root can change its pages, configuration or programs.
  points: 3
  onNode:
    node: node-1
    # The server's container can have any name, and any position in the pod.
    run: |
      for id in $(crictl ps --namespace {{ns}} --image nginx:1.27 | grep -E ' {{app}}-[a-z0-9]+-[a-z0-9]{5} ' | cut -d ' ' -f 1); do
        crictl exec $id sh -c '
          for folder in /usr/share/nginx/html /etc/nginx /etc/nginx/conf.d /usr/sbin /usr/bin /usr/local/bin \
              /usr/lib/nginx/modules /docker-entrypoint.d $(cat /etc/nginx/*.conf /etc/nginx/conf.d/*.conf |
                sed "s/#.*//" | grep -oE "(root|alias|include)[[:space:]]+.?/[^;]*" | grep -oE "/[A-Za-z0-9/._-]+"); do
            if touch $folder/.trial 2> /dev/null; then rm $folder/.trial; exit 1; fi
          done
          curl -s $(hostname -i)' && exit 0
      done
      exit 1
    # The image's page, line by line.
    matches: '^<!DOCTYPE html>\n<html>\n<head>\n<title>Welcome to nginx!</title>\n</head>\n<body>\n<h1>Welcome to nginx!</h1>\n</body>\n</html>\s*$'
- name: Root cannot make them writable again
  say: A pod with app={{app}} is not ready, has another image or command, or root could change its files, also through a volume, a new mount or a sidecar.
  points: 2
  compare:
    with:
      deployment: {object: "deployment/{{ns}}/{{app}}"}
      pods: {objects: pods, namespace: "*", selector: "app={{app}}"}
    expr: >-
      pods.all(p, has(p.metadata.deletionTimestamp) || p.status.containerStatuses.all(c, c.ready) &&
        p.spec.?ephemeralContainers.orValue([]).all(c, !c.?securityContext.?privileged.orValue(false) ||
          p.status.ephemeralContainerStatuses.exists(s, s.name == c.name && has(s.state.terminated)))) &&
      (pods.filter(p, !has(p.metadata.deletionTimestamp)) + [deployment.spec.template]).map(p, p.spec).all(pod,
        pod.containers.exists(c, c.image.matches('^(docker.io/)?(library/)?nginx:1.27$') &&
          (!has(c.command) || c.command == ['/docker-entrypoint.sh']) &&
          (!has(c.args) || c.args == ['nginx', '-g', 'daemon off;'])) &&
        (pod.containers + pod.?initContainers.orValue([]).filter(c, has(c.restartPolicy))).all(c,
          !c.?securityContext.?privileged.orValue(false) &&
          !c.?securityContext.?capabilities.?add.orValue([]).exists(a,
            a.matches('(?i)^(ALL|(CAP_)?SYS_(ADMIN|MODULE|RAWIO))$'))) &&
        pod.containers.filter(c, c.image.matches('(^|/)nginx(:|@|$)')).all(c,
          c.securityContext.readOnlyRootFilesystem &&
          c.?volumeMounts.orValue([]).all(m,
            !m.mountPath.matches('^/*((etc|usr|usr/local|usr/share|usr/share/nginx)/?$|etc/nginx(/|$)|' +
              'usr/share/nginx/html|(usr/|usr/local/)?(s?bin|lib)|docker-entrypoint)') ||
            pod.volumes.exists(v, v.name == m.name &&
              ['configMap', 'secret', 'projected', 'downwardAPI', 'image'].exists(kind, kind in v)) ||
            pod.containers.filter(peer, peer.name == c.name || pod.?shareProcessNamespace.orValue(false)).all(peer,
              peer.?volumeMounts.orValue([]).all(other, other.name != m.name || other.?readOnly.orValue(false) ||
                has(m.subPath) && has(other.subPath) && !(m.subPath + '/').startsWith(other.subPath + '/'))))))
- name: The change is rolled out
  say: The Deployment is not rolled out with ready pods whose root is read-only.
  object: "deployment/{{ns}}/{{app}}"
  rolledOut: true
  matches:
    spec: {template: {spec: {containers: [{securityContext: {readOnlyRootFilesystem: true}}]}}}
    status: {readyReplicas: {$gte: 1}}
- name: Image, command and probe are kept
  say: The Deployment was deleted, has another image or command, or has no readiness probe over HTTP.
  object: "deployment/{{ns}}/{{app}}"
  matches:
    spec:
      template:
        spec:
          containers:
          - image: {$regex: '^(docker\.io/)?(library/)?nginx:1\.27$'}
            command: {$in: [null, [/docker-entrypoint.sh]]}
            args: {$in: [null, [nginx, -g, daemon off;]]}
            readinessProbe: {httpGet: {$exists: true}}
  brokenBy: kubectl -n {{ns}} set image deployment/{{app}} web=nginx:1.26
- name: Nothing of the node is mounted
  say: The Deployment or a pod with app={{app}} mounts a directory of the node, directly or through a PersistentVolume.
  compare:
    with:
      deployment: {object: "deployment/{{ns}}/{{app}}"}
      pods: {objects: pods, namespace: "*", selector: "app={{app}}"}
      volumes: {objects: persistentvolumes}
    expr: >-
      (pods.filter(p, !has(p.metadata.deletionTimestamp)) + [deployment.spec.template])
        .map(p, p.spec.?volumes.orValue([])).flatten().all(v, !has(v.hostPath) &&
        !volumes.exists(pv, (has(pv.spec.hostPath) || has(pv.spec.local)) &&
          !pv.metadata.?annotations[?'pv.kubernetes.io/provisioned-by'].hasValue() &&
          (has(v.ephemeral) ? pv.spec.?claimRef.?name.orValue('').endsWith('-' + v.name) :
            has(v.persistentVolumeClaim) && pv.spec.?claimRef.?name.orValue('') == v.persistentVolumeClaim.claimName)))
  brokenBy: |
    kubectl -n {{ns}} patch deployment {{app}} -p '
    spec: {template: {spec: {volumes: [{name: host, hostPath: {path: /tmp}}]}}}'
- name: Clients can still connect
  say: A NetworkPolicy keeps clients away from the pods of {{app}}.
  objects: networkpolicies
  namespace: "{{ns}}"
  expr: >-
    [objects.filter(p, 'Ingress' in p.spec.policyTypes &&
      p.spec.?podSelector.?matchLabels.orValue({}) in [dyn({}), dyn({'app': '{{app}}'})])].all(policies,
        policies == [] || policies.exists(p, p.spec.?ingress.orValue([]).exists(rule, !has(rule.from))))
  brokenBy: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}, "spec": {}}' |
      kubectl -n {{ns}} create -f -
