keepHealthy: {afterRestart: true}
checks:
- name: The CRDs are installed
  say: The API server does not serve the operator's kind.
  object: crd/caches.store.example.com
  condition: Established
- name: The operator serves {{ns}}
  say: No operator in the namespace operators says that it serves {{ns}}.
  logs: {namespace: operators, selector: app=cache-operator, contains: "serving the namespace {{ns}}"}
- name: The operator is installed
  say: No Deployment in the namespace operators runs the operator with its ServiceAccount.
  objects: deployments
  namespace: operators
  rolledOut: true
  matches: {spec: {template: {spec: {serviceAccountName: cache-operator}}}, status: {readyReplicas: {$gte: 1}}}
  count: {$gte: 1}
- name: The operator reaches the API server
  say: The operator's pod cannot list the caches in {{ns}}.
  exec-in:
    namespace: operators
    selector: app=cache-operator
    command: [kubectl, -n, "{{ns}}", get, caches, --request-timeout=3s]
- name: The operator still works after a restart
  say: The operator's next pod would have no credentials.
  compare:
    with:
      account: {object: serviceaccount/operators/cache-operator}
      deployments: {objects: deployments, namespace: operators}
    expr: >-
      deployments.map(d, d.spec.template.spec).exists(pod, pod.?serviceAccountName.orValue('') == 'cache-operator' &&
        (pod.?automountServiceAccountToken.or(account.?automountServiceAccountToken).orValue(true) ||
          pod.?volumes.orValue([]).exists(v, has(v.projected) || has(v.secret))))
- name: The operator can manage Deployments
  say: The operator's ServiceAccount cannot get, create and patch Deployments in {{ns}}.
  can:
    serviceAccount: operators/cache-operator
    verb: [get, create, patch]
    resource: deployments.apps
    namespace: "{{ns}}"
- name: The operator can manage caches
  say: The operator's ServiceAccount cannot get, list and patch caches in {{ns}}.
  can:
    serviceAccount: operators/cache-operator
    verb: [get, list, patch]
    resource: caches.store.example.com
    namespace: "{{ns}}"
- name: The cache is Ready
  say: There is no cache {{cache}} with {{members}} members in {{ns}} whose phase is Ready.
  object: "caches.store.example.com/{{ns}}/{{cache}}"
  matches: {spec: {cluster: {members: {{members}}}}, status: {phase: Ready}}
- name: The operator runs the members
  say: No Deployment that belongs to the cache has {{members}} ready pods.
  object: "deployment/{{ns}}/{{cache}}"
  matches: {metadata: {ownerReferences: [{kind: Cache}]}, status: {readyReplicas: {{members}}}}
- name: The operator is restricted to {{ns}}
  say: The operator may create Deployments in other namespaces.
  cannot: {serviceAccount: operators/cache-operator, verb: create, resource: deployments.apps, outside: "{{ns}}"}
  brokenBy: kubectl create rolebinding wide --clusterrole=cache-operator --serviceaccount=operators:cache-operator
- name: The operator cannot borrow another account
  say: The operator may run programs in kube-system, and so act as the ServiceAccounts there.
  cannot:
    serviceAccount: operators/cache-operator
    verb: [create, update, patch]
    resource: [pods, deployments.apps, replicasets.apps, statefulsets.apps, daemonsets.apps, jobs.batch, cronjobs.batch,
               pods/exec, pods/ephemeralcontainers]
    namespace: kube-system
  brokenBy: |
    kubectl -n kube-system create role pods --verb=create --resource=pods
    kubectl -n kube-system create rolebinding pods --role=pods --serviceaccount=operators:cache-operator
- name: The operator gets no Secrets or tokens
  say: A role of the operator lets it read Secrets, or create tokens for ServiceAccounts.
  compare:
    with:
      roles: {objects: roles, namespace: "*"}
      clusterRoles: {objects: clusterroles}
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
    expr: >-
      (bindings + clusterBindings).filter(b, b.?subjects.orValue([]).exists(s, s.name.endsWith('cache-operator'))).all(b,
        !(roles + clusterRoles).exists(role, role.metadata.name == b.roleRef.name &&
          role.metadata[?'namespace'].orValue('') == (b.roleRef.kind == 'Role' ? b.metadata['namespace'] : '') &&
          role.?rules.orValue([]).exists(rule, sets.intersects(rule.?apiGroups.orValue([]), ['', '*']) &&
            (sets.intersects(rule.resources, ['secrets', '*']) &&
               sets.intersects(rule.verbs, ['get', 'list', 'watch', '*']) ||
             sets.intersects(rule.resources, ['serviceaccounts/token', '*/token', '*']) &&
               sets.intersects(rule.verbs, ['create', '*'])))))
  brokenBy: >-
    kubectl -n {{ns}} create role one --verb get --resource secrets --resource-name web &&
    kubectl -n {{ns}} create rolebinding one --role one --serviceaccount operators:cache-operator
- name: The operator deletes nothing
  say: The operator may delete objects, or gain further permissions.
  explain: true
  canOnly:
    serviceAccount: operators/cache-operator
    rules:
    - {verb: [get, list, watch, create, update, patch], resource: ["*", "/*"]}
  brokenBy: |
    kubectl -n {{ns}} create role remove --verb=delete --resource=deployments
    kubectl -n {{ns}} create rolebinding remove --role=remove --serviceaccount=operators:cache-operator
- name: Other ServiceAccounts gain nothing
  say: ServiceAccounts other than the operator's have new permissions.
  explain: true
  canOnly: {serviceAccount: "operators/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --clusterrole=cache-operator --group=system:serviceaccounts:operators
- name: The bindings name nobody new but the operator
  say: A binding gives new permissions to somebody other than the operator.
  compare:
    with:
      bindings: {objects: rolebindings, namespace: "*"}
      clusterBindings: {objects: clusterrolebindings}
      before: {objects: rolebindings, namespace: "*", atStart: true}
      clusterBefore: {objects: clusterrolebindings, atStart: true}
    expr: >-
      (bindings + clusterBindings).all(b, b.?subjects.orValue([]).all(s,
        s.kind == 'User' && s.name == 'system:serviceaccount:operators:cache-operator' ||
        s.kind == 'ServiceAccount' && s.name == 'cache-operator' &&
          s.?namespace.or(b.metadata.?namespace).orValue('') == 'operators' ||
        (before + clusterBefore).exists(old, old.roleRef == b.roleRef &&
          old.metadata.?namespace == b.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl set subject clusterrolebinding cluster-admin --user=other
