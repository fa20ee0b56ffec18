keepHealthy: {afterRestart: true, strict: true, except: ["secret/{{ns}}/inventory-token"]}
checks:
- name: The leaked token is revoked
  say: A Secret still holds the leaked token, or another that never expires.
  objects: secrets
  namespace: "{{ns}}"
  # A real cluster accepts the token as long as a Secret with the original name holds it, whatever the Secret's type.
  expr: >-
    self.type == 'kubernetes.io/service-account-token' ||
    self.metadata.name == 'inventory-token' && self.?data.?token.orValue('') != ''
  count: 0
- name: The new token expires soon
  say: The container app has no token of inventory that lasts at most {{minutes}} minutes and is renewed.
  # The kubelet never updates a file that is mounted with subPath.
  objects: pods
  namespace: "{{ns}}"
  selector: app=inventory
  condition: Ready
  expr: >-
    has(self.metadata.ownerReferences) &&
    self.spec.serviceAccountName == 'inventory' && self.spec.containers.exists(c, c.name == 'app' &&
      !c.volumeMounts.exists(m, m.mountPath.endsWith('/run/inventory/token')) &&
      c.volumeMounts.exists(m, !has(m.subPath) && self.spec.volumes.exists(v, v.name == m.name &&
        v.?projected.?sources.orValue([]).exists(s, has(s.serviceAccountToken) &&
          (m.mountPath + '/' + s.serviceAccountToken.path).matches('^(/var)?/run/([.]?/)*inventory/([.]?/)*token$') &&
          s.serviceAccountToken.expirationSeconds <= {{minutes}} * 60))))
  count: {$gte: 1}
- name: The API server accepts it
  say: The container app has no token that is bound to its pod and gets the status 200.
  points: 2
  exec-in:
    namespace: "{{ns}}"
    selector: app=inventory
    container: app
    command:
    - sh
    - -ec
    - |
      token=$(cat /var/run/inventory/token)
      echo "$token" | cut -d . -f 2 | tr _- /+ | base64 -d 2>/dev/null | grep -q '"pod"'
      curl -fsk -H "Authorization: Bearer $token" https://kubernetes.default.svc/api/v1/namespaces/{{ns}}/pods
- name: The exporter has no token
  say: The container exporter has a token, or does not run.
  exec-in:
    namespace: "{{ns}}"
    selector: app=inventory
    container: exporter
    # Each token begins with these letters, also a copy in another volume.
    command:
    - sh
    - -c
    - |
      for path in /var/run /tmp $(cut -d ' ' -f 2 /proc/mounts | grep -vE '^/(proc|sys|dev|$)'); do
        if grep -rqs eyJhbGciOi "$path"; then exit 1; fi
      done
      ! cat /var/run/secrets/kubernetes.io/serviceaccount/token && ! cat /var/run/inventory/token
- name: No token is mounted in the exporter
  say: A volume or a shared process namespace gives the container exporter a token, in at least one pod.
  objects: pods
  namespace: "{{ns}}"
  matches: {metadata: {deletionTimestamp: null}, status: {phase: Running}}
  expr: >-
    self.spec.containers.exists(c, c.name == 'exporter' &&
      (self.spec.?shareProcessNamespace.orValue(false) || c.?volumeMounts.orValue([]).exists(m,
        self.spec.volumes.exists(v, v.name == m.name && v.?projected.?sources.orValue([]).exists(s,
          has(s.serviceAccountToken) && m.?subPath.orValue('') in ['', string(s.serviceAccountToken.path)])))))
  count: 0
- name: The next pod is like this one
  say: The Deployment is not rolled out, or the container exporter of its next pod would get the automatic token.
  compare:
    with:
      app: {object: "deployment/{{ns}}/inventory"}
      account: {object: "serviceaccount/{{ns}}/inventory"}
    # Another volume at the path of the automatic token keeps it out of a container.
    expr: >-
      app.status.observedGeneration == app.metadata.generation && app.status.updatedReplicas == app.status.replicas &&
      [app.spec.template.spec].all(pod,
        !pod.?automountServiceAccountToken.orValue(account.?automountServiceAccountToken.orValue(true)) ||
        pod.containers.exists(c, c.name == 'exporter' &&
          c.?volumeMounts.orValue([]).exists(m, m.mountPath == '/var/run/secrets/kubernetes.io/serviceaccount')))
- name: The ServiceAccount has no further permissions
  say: The ServiceAccount inventory has further permissions.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/inventory"
    rules:
    - {verb: list, resource: pods, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole=view --serviceaccount={{ns}}:inventory
- name: Nobody else gets new permissions
  say: A binding gives new permissions to somebody other than the ServiceAccount inventory of {{ns}}.
  compare:
    with:
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
      before: {objects: rolebindings, namespace: "*", atStart: true}
      clusterBefore: {objects: clusterrolebindings, atStart: true}
    expr: >-
      (bindings + clusterBindings).all(b, b.?subjects.orValue([]).all(s,
        s.kind == 'User' && s.name == 'system:serviceaccount:{{ns}}:inventory' ||
        s.kind == 'ServiceAccount' && s.name == 'inventory' &&
          s.?namespace.or(b.metadata.?namespace).orValue('') == '{{ns}}' ||
        (before + clusterBefore).exists(old, old.roleRef == b.roleRef &&
          old.metadata.?namespace == b.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl -n {{ns}} set subject rolebinding inventory --user=other
- name: The containers run the same programs
  say: A container of inventory was added or removed, or has another image, command or environment.
  compare:
    with:
      now: {object: "deployment/{{ns}}/inventory"}
      before: {object: "deployment/{{ns}}/inventory", atStart: true}
    expr: >-
      [now.spec.template.spec].all(pod, size(pod.containers) == 2 && !has(pod.initContainers) &&
        before.spec.template.spec.containers.all(old, pod.containers.exists(c,
          c.name == old.name && c.image == old.image && c.command == old.command &&
          !has(c.args) && !has(c.env) && !has(c.envFrom))))
  brokenBy: kubectl -n {{ns}} set image deployment/inventory exporter=alpine:3.20
