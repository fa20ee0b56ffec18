keepHealthy: {afterRestart: true}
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
    # Each token's payload must name the ServiceAccount. CEL cannot decode Base64, so this does it for letters, : and ".
    expr: >-
      [conf[0].users.map(u, u.?user.orValue({}))].all(users,
        users.all(u, u.all(key, key == 'token')) && users.exists(u, has(u.token)) &&
        users.filter(u, has(u.token)).map(u, u.token.split('.')[1].split('')
          .map(c, 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'.indexOf(c))).all(digits,
            lists.range(size(digits) * 3 / 4)
              .map(i, (digits[i * 4 / 3] * 64 + digits[i * 4 / 3 + 1]) / [16, 4, 1][i % 3] % 256)
              .map(b, b == 34 ? '"' : b == 58 ? ':' : b > 96 && b < 123 ? 'abcdefghijklmnopqrstuvwxyz'.charAt(b - 97) : ' ')
              .join('').contains('"system:serviceaccount:{{ns}}:deployer"')))
- name: The kubeconfig has no private key
  say: ci.conf does not exist, or still holds a private key, perhaps in a comment.
  answer: {file: ci.conf, lacks: "client-key-data: *[A-Za-z0-9+/]{20}|PRIVATE KEY"}
- name: The kubeconfig needs no other file
  say: ci.conf does not exist, or cannot connect to the server with only what is in the file.
  # kubectl refuses a certificate authority together with insecure-skip-tls-verify.
  compare:
    with: {conf: {file: ci.conf}}
    expr: >-
      conf[0].contexts.exists(context, context.name == conf[0]['current-context'] &&
        conf[0].clusters.exists(c, c.name == context.context.cluster && !('certificate-authority' in c.cluster) &&
          ('certificate-authority-data' in c.cluster) != c.cluster[?'insecure-skip-tls-verify'].orValue(false)))
- name: The ServiceAccount can change only web
  say: The ServiceAccount deployer can create or delete objects, or change more than the Deployment web.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/deployer"
    rules:
    - {verb: [update, patch], resource: [deployments, deployments/*], name: web, namespace: "{{ns}}"}
    - {verb: [get, list, watch], resource: ["*", "/*"]}
  brokenBy: kubectl create rolebinding astray --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read Secrets
  say: The ServiceAccount deployer can read Secrets.
  cannot: {serviceAccount: "{{ns}}/deployer", verb: [get, list, watch], resource: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read Secrets elsewhere
  say: The ServiceAccount deployer can read Secrets in another namespace.
  cannot: {serviceAccount: "{{ns}}/deployer", verb: [get, list, watch], resource: secrets, outside: "{{ns}}"}
  brokenBy: kubectl -n default create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read single Secrets
  say: A role of the ServiceAccount deployer has a rule for Secrets.
  compare:
    with:
      roles: {objects: roles, namespace: "*"}
      clusterRoles: {objects: clusterroles}
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
    expr: >-
      (bindings + clusterBindings).filter(b, b.?subjects.orValue([]).exists(s, s.name.endsWith('deployer'))).all(b,
        !(roles + clusterRoles).exists(role, role.metadata.name == b.roleRef.name &&
          role.metadata[?'namespace'].orValue('') == (b.roleRef.kind == 'Role' ? b.metadata['namespace'] : '') &&
          role.?rules.orValue([]).exists(rule, sets.intersects(rule.?resources.orValue([]), ['secrets', '*']) &&
            sets.intersects(rule.apiGroups, ['', '*']) && sets.intersects(rule.verbs, ['get', 'list', 'watch', '*']))))
  brokenBy: >-
    kubectl -n {{ns}} create role one --verb get --resource secrets --resource-name web &&
    kubectl -n {{ns}} create rolebinding one --role one --serviceaccount {{ns}}:deployer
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
- name: The default bindings are unchanged
  say: One of the cluster's own ClusterRoleBindings was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl set subject clusterrolebinding cluster-admin --serviceaccount default:default
- name: The ServiceAccount cannot change containers from inside
  say: The ServiceAccount can run commands in containers, and so change them.
  # `cannot` misses a rule with resourceNames.
  compare:
    with:
      roles: {objects: roles, namespace: "*"}
      clusterRoles: {objects: clusterroles}
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
    expr: >-
      (bindings + clusterBindings).filter(b, b.?subjects.orValue([]).exists(s, s.name.endsWith('deployer'))).all(b,
        !(roles + clusterRoles).exists(role, role.metadata.name == b.roleRef.name &&
          role.metadata[?'namespace'].orValue('') == (b.roleRef.kind == 'Role' ? b.metadata['namespace'] : '') &&
          role.?rules.orValue([]).exists(rule, sets.intersects(rule.verbs, ['get', 'list', 'watch', '*']) &&
            rule.?resources.orValue([]).exists(resource,
              sets.intersects(rule.apiGroups, ['', '*']) &&
                resource.matches('^nodes/proxy$|/(exec|attach)$')))))
  brokenBy: >-
    kubectl -n {{ns}} create role shell --verb get --resource pods/exec --resource-name web &&
    kubectl -n {{ns}} create rolebinding shell --role shell --serviceaccount {{ns}}:deployer
