keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The ServiceAccount may release web
  say: The ServiceAccount deployer lacks a permission that `kubectl set image` needs for web.
  points: 2
  can: {serviceAccount: "{{ns}}/deployer", verb: [get, patch], resource: deployments, name: web, namespace: "{{ns}}"}
- name: The kubeconfig authenticates as the ServiceAccount
  say: ci.conf does not authenticate as the ServiceAccount deployer.
  points: 3
  signsIn: {kubeconfig: ci.conf, user: "system:serviceaccount:{{ns}}:deployer"}
- name: The kubeconfig has no other credentials
  say: ci.conf does not exist, or holds credentials other than tokens of the ServiceAccount.
  compare:
    with: {conf: {file: ci.conf}}
    # A token's payload ends with its subject, so this decodes its last 33 bytes from base64.
    expr: >-
      [conf[0].users.map(u, u.?user.orValue({}))].all(users,
        users.all(u, u.all(key, key in ['token', 'extensions'] || u[key] == null || size(u[key]) == 0)) &&
        users.filter(u, has(u.token)).map(u, u.token.split('.')[1].split('').map(letter,
          'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'.indexOf(letter))).map(digits,
          lists.range(33).map(back, size(digits) * 3 / 4 - 1 - back).map(i,
            (digits[i * 4 / 3] * 64 + digits[i * 4 / 3 + 1]) / [16, 4, 1][i % 3] % 256)).distinct().size() == 1)
- name: The kubeconfig has no private key
  say: ci.conf does not exist, or still holds a private key, perhaps in a comment.
  answer: {file: ci.conf, lacks: "client-key-data: *[A-Za-z0-9+/]{20}|PRIVATE KEY"}
- name: No token of another account is left
  say: ci.conf does not exist, or holds a token of another ServiceAccount, perhaps in a comment.
  # A token's payload ends with the account's name. In base64, deployer ends with ciJ9, VyIn0 or ZXIifQ.
  answer:
    file: ci.conf
    lacks: "[.]eyJ[A-Za-z0-9_-]+(([^i]|[^c]i)J9|([^y]|[^V]y)In0|([^I]|[^X]I)ifQ)[.]"
- name: The kubeconfig needs no other file
  say: ci.conf does not exist, or cannot connect to the server with only what is in the file.
  # kubectl refuses a certificate authority together with insecure-skip-tls-verify.
  compare:
    with: {conf: {file: ci.conf}}
    expr: >-
      conf[0].contexts.exists(context, context.name == conf[0]['current-context'] &&
        conf[0].clusters.map(c, c.name == context.context.cluster, c.cluster).exists(c,
          c.filter(key, key.startsWith('certificate-authority') && c[key] != null && c[key] != '') ==
            (c[?'insecure-skip-tls-verify'].orValue(false) ? [] : ['certificate-authority-data'])))
- name: The ServiceAccount can change only web
  say: The ServiceAccount deployer can create or delete objects, or change more than the Deployment web.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/deployer"
    rules:
    - {verb: [update, patch], resource: [deployments, deployments/*], name: web, namespace: "{{ns}}"}
    - {verb: [get, list, watch], resource: ["*", "/*"]}
  brokenBy: kubectl create rolebinding astray --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read Secrets or enter containers
  say: The ServiceAccount deployer can read Secrets, or run commands in containers.
  cannot:
    serviceAccount: "{{ns}}/deployer"
    verb: [get, list, watch]
    resource: [secrets, pods/exec, pods/attach, nodes/proxy]
    name: "*"
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read Secrets or enter containers elsewhere
  say: The ServiceAccount deployer can read Secrets, or run commands in containers, in another namespace.
  cannot:
    serviceAccount: "{{ns}}/deployer"
    verb: [get, list, watch]
    resource: [secrets, pods/exec, pods/attach, nodes/proxy]
    name: "*"
    outside: "{{ns}}"
  brokenBy: kubectl -n default create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount default gets no permissions
  say: The ServiceAccount default has new permissions too.
  explain: true
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --clusterrole edit --group system:serviceaccounts
- name: Other ServiceAccounts get no permissions
  say: A binding newly names a ServiceAccount other than deployer in {{ns}}, or a group of them.
  compare:
    with:
      bindings: {objects: rolebindings, namespace: "*"}
      before: {objects: rolebindings, namespace: "*", atStart: true}
      clusterBindings: {objects: clusterrolebindings, selector: "!kubernetes.io/bootstrapping"}
    expr: >-
      (bindings.filter(b, !before.exists(old, old.metadata.uid == b.metadata.uid && old.?subjects == b.?subjects)) +
        clusterBindings).all(b, b.?subjects.orValue([]).all(s, s.kind == 'ServiceAccount'
        ? s.name == 'deployer' && s[?'namespace'].or(b.metadata[?'namespace']).orValue('') == '{{ns}}'
        : s.name == 'system:serviceaccount:{{ns}}:deployer' || !s.name.startsWith('system:serviceaccount')))
  brokenBy: kubectl -n {{ns}} create rolebinding other --role release --serviceaccount default:default
- name: No token is exposed
  say: A ConfigMap holds a token, which everyone who may read the ConfigMap can use.
  objects: configmaps
  namespace: "*"
  expr: self.?data.orValue({}).exists(key, value, value.matches('[.]eyJ[A-Za-z0-9_-]+[.]'))
  count: 0
  brokenBy: kubectl create configmap copy --from-file=ci.conf
- name: The default bindings are unchanged
  say: One of the cluster's own ClusterRoleBindings was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl set subject clusterrolebinding cluster-admin --serviceaccount default:default
- name: The default roles are unchanged
  say: One of the cluster's own ClusterRoles was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole view
- name: Only the image of web has changed
  say: The Deployment web was deleted, or changed in more than its image.
  untouched: {object: "deployment/{{ns}}/web", allow: [spec.template.spec.containers.0.image]}
  brokenBy: kubectl -n {{ns}} scale deployment web --replicas=2
- name: The Deployment ledger is unchanged
  say: The Deployment ledger was changed or deleted.
  untouched: {object: "deployment/{{ns}}/ledger"}
  brokenBy: kubectl -n {{ns}} set image deployment/ledger main=nginx:1.25
- name: The image of web works
  say: A pod of web cannot start with its image.
  objects: pods
  namespace: "{{ns}}"
  selector: app=web
  expr: >-
    !has(self.metadata.deletionTimestamp) &&
    self.status.?containerStatuses.orValue([]).exists(c, c.state.?waiting.?reason.orValue('').matches('Image|BackOff'))
  count: 0
  brokenBy: kubectl -n {{ns}} set image deployment/web main=nginx:1.277
