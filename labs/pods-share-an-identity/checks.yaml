keepHealthy: {afterRestart: true, strict: true, except: ["rolebinding/{{ns}}/quick-fix"]}
checks:
- name: The mailer has its own identity
  say: The pod of mailer cannot fetch the Secret smtp with the token and CA at the usual path, or can fetch others too.
  exec-in:
    namespace: "{{ns}}"
    selector: app=mailer
    command:
    - sh
    - -c
    - |
      account=/var/run/secrets/kubernetes.io/serviceaccount
      for name in smtp db; do
        curl -fs --cacert $account/ca.crt -m 10 -o /dev/null -w '%{http_code} ' \
          -H "Authorization: Bearer $(cat $account/token)" \
          https://kubernetes.default.svc/api/v1/namespaces/{{ns}}/secrets/$name || break
      done
    stdout: {contains: 200 403}
- name: The next pods of mailer have it too
  say: The Deployment mailer is not rolled out with its ServiceAccount, or its next pods get no lasting token.
  compare:
    with:
      mailer: {object: "deployment/{{ns}}/mailer"}
      account: {object: "serviceaccount/{{ns}}/mailer"}
      secrets: {objects: secrets, namespace: "{{ns}}"}
    # The kubelet never renews a token that is mounted with subPath.
    expr: >-
      mailer.status.updatedReplicas == mailer.status.replicas && mailer.status.readyReplicas > 0 &&
      [mailer.spec.template.spec].all(pod, pod.serviceAccountName == 'mailer' &&
        (pod.?automountServiceAccountToken.or(account.?automountServiceAccountToken).orValue(true) &&
            pod.containers.exists(c, c.?volumeMounts.orValue([]).all(m, !m.mountPath.endsWith('.io/serviceaccount'))) ||
          secrets.exists(s, s.type == 'kubernetes.io/service-account-token' &&
            pod.?volumes.orValue([]).exists(v, v.?secret.?secretName.orValue('') == s.metadata.name)) ||
          pod.?volumes.orValue([]).exists(v, v.?projected.?sources.orValue([]).exists(s, has(s.serviceAccountToken) &&
              s.serviceAccountToken.?audience.orValue('').matches('^$|^https://kubernetes.default.svc')) &&
            pod.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.name == v.name && !has(m.subPath))))))
- name: It may get its Secret
  say: The ServiceAccount mailer cannot get the Secret smtp.
  can: {serviceAccount: "{{ns}}/mailer", verb: get, resource: secrets, name: smtp, namespace: "{{ns}}"}
- name: The shared ServiceAccount has no permissions
  say: The ServiceAccount that pods get by default still has permissions.
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
- name: The web server has no token
  say: A pod of web has a token, or none is ready.
  objects: pods
  namespace: "{{ns}}"
  selector: app=web
  expr: >-
    objects.exists(pod, pod.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')) &&
    objects.all(pod, has(pod.metadata.deletionTimestamp) ||
      !pod.spec.?volumes.orValue([]).exists(v, v.?projected.?sources.orValue([]).exists(s, has(s.serviceAccountToken))))
- name: The web server has no token file
  say: The pod of web has a token at the usual path, or does not run.
  exec-in:
    namespace: "{{ns}}"
    selector: app=web
    command: [test, "!", -e, /var/run/secrets/kubernetes.io/serviceaccount/token]
- name: The next pods of web have no token
  say: The next pods of web would get a token, or share the ServiceAccount of mailer.
  compare:
    with:
      web: {object: "deployment/{{ns}}/web"}
      accounts: {objects: serviceaccounts, namespace: "{{ns}}"}
    # A volume at the token's path also keeps it from being mounted.
    expr: >-
      [web.spec.template.spec].all(pod, accounts.exists(account,
        account.metadata.name == pod.?serviceAccountName.orValue('default') && account.metadata.name != 'mailer' &&
        !pod.?volumes.orValue([]).exists(v, v.?projected.?sources.orValue([]).exists(s, has(s.serviceAccountToken))) &&
        (!pod.?automountServiceAccountToken.or(account.?automountServiceAccountToken).orValue(true) ||
          pod.containers.all(c, c.?volumeMounts.orValue([]).exists(m,
            m.mountPath == '/var/run/secrets/kubernetes.io/serviceaccount')))))
- name: The web server gets no token from a Secret or a variable
  say: The Deployment web uses a Secret or a variable that holds a token, or a ConfigMap exposes one.
  compare:
    with:
      web: {object: "deployment/{{ns}}/web"}
      secrets: {objects: secrets, namespace: "{{ns}}"}
      configMaps: {objects: configmaps, namespace: "{{ns}}"}
    # Every token starts with eyJ, which is ZXlK in base64.
    expr: >-
      configMaps.all(m, m.?data.orValue({}).all(key, value, !value.matches('eyJ.*[.]eyJ'))) &&
      (web.spec.template.spec.containers + web.spec.template.spec.?initContainers.orValue([])).all(c,
        c.?env.orValue([]).all(e, !e.?value.orValue('').matches('eyJ.*[.]eyJ'))) &&
      [web.spec.template.spec].all(pod, !sets.intersects(
        secrets.filter(s, s.?data.orValue({}).exists(key, value, value.startsWith('ZXlK'))).map(s, s.metadata.name),
        pod.?volumes.orValue([]).map(v, [v.?secret.?secretName.orValue('')] +
          v.?projected.?sources.orValue([]).map(s, s.?secret.?name.orValue(''))).flatten() +
        (pod.containers + pod.?initContainers.orValue([])).map(c,
          c.?envFrom.orValue([]).map(e, e.?secretRef.?name.orValue('')) +
          c.?env.orValue([]).map(e, e.?valueFrom.?secretKeyRef.?name.orValue(''))).flatten()))
  brokenBy: |
    kubectl -n {{ns}} create secret generic token --from-literal=token="$(kubectl -n {{ns}} create token default)"
    kubectl -n {{ns}} set env deployment/web --from=secret/token
- name: The mailer has no other permissions
  say: The ServiceAccount mailer can do more than read the Secret smtp of {{ns}}.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/mailer"
    rules:
    - {verb: [get, list, watch], resource: secrets, name: smtp, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding look --clusterrole view --serviceaccount {{ns}}:mailer
- name: The Secrets are unchanged
  say: A Secret was changed or deleted.
  untouched: {objects: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} label secret smtp app=mailer
- name: The built-in ClusterRoles are unchanged
  say: A built-in ClusterRole was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole edit
- name: The built-in ClusterRoleBindings are unchanged
  say: A built-in ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl delete clusterrolebinding system:basic-user
- name: The applications are the same
  say: The Deployment mailer or web no longer runs its application.
  objects: deployments
  namespace: "{{ns}}"
  expr: >-
    self.metadata.name in ['mailer', 'web'] &&
    self.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx:1[.]27$') && !has(c.command) && !has(c.args))
  count: 2
  brokenBy: kubectl -n {{ns}} set image deployment/web main=httpd:2.4
- name: Nobody else gets new permissions
  say: A binding gives new permissions to somebody other than the ServiceAccount mailer of {{ns}}.
  compare:
    with:
      roles: {objects: roles, namespace: "{{ns}}"}
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
      before: {objects: rolebindings, namespace: "*", atStart: true}
      clusterBefore: {objects: clusterrolebindings, atStart: true}
    expr: >-
      (bindings + clusterBindings).all(b, b.?subjects.orValue([]).all(s,
        s.kind == 'User' && s.name == 'system:serviceaccount:{{ns}}:mailer' ||
        s.kind == 'ServiceAccount' && s.name == 'mailer' && s.?namespace.or(b.metadata.?namespace).orValue('') == '{{ns}}' ||
        b.roleRef.kind == 'Role' && b.metadata['namespace'] == '{{ns}}' &&
          roles.exists(r, r.metadata.name == b.roleRef.name && (r.?rules.orValue([]) == [] || r.rules == null)) ||
        (before + clusterBefore).exists(old, old.roleRef == b.roleRef &&
          old.metadata.?namespace == b.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl -n {{ns}} create rolebinding web --clusterrole edit --serviceaccount {{ns}}:web
