keepHealthy:
  strict: true
  afterRestart: true
  except:
  - role/{{ns}}/support
  - rolebinding/{{ns}}/support
  - role/{{ns}}/backup    # its permissions are checked below
  - rolebinding/{{ns}}/backup
  - secret/{{ns}}/db    # both passwords were exposed, and may be replaced
  - secret/{{ns}}/smtp
checks:
- name: The person is found
  say: who.txt does not name the person who has obtained the password.
  answer: {file: who.txt, equals: "{{user}}"}
- name: The way is closed
  say: The same trick would work again.
  cannot: {user: anybody, groups: support, verb: impersonate, resource: serviceaccounts, name: backup, namespace: "{{ns}}"}
- name: The group impersonates nobody
  say: The group support can still impersonate somebody, or has a new permission that does more than read.
  canOnly:
    user: anybody
    groups: support
    rules:
    - {verb: [get, list, watch], resource: ["*", "/*"]}
    - {verb: [create, update, patch, delete, deletecollection], resource: serviceaccounts, namespace: "{{ns}}"}
- name: The backup works
  say: The account backup cannot read Secrets.
  can: {serviceAccount: "{{ns}}/backup", verb: [get, list], resource: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} delete rolebinding backup
- name: The support team can read logs
  say: The group support cannot read the logs of pods.
  can: {user: anybody, groups: support, verb: get, resource: pods/log, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} patch role support --type json -p '[{"op":"replace","path":"/rules/0/resources","value":["pods"]}]'
- name: The support team can see pods
  say: The group support cannot get and list pods.
  can: {user: anybody, groups: support, verb: [get, list], resource: pods, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} delete rolebinding support
- name: No other way was opened
  say: The group support can read Secrets, or get into pods, with permissions of its own.
  cannot:
    user: anybody
    groups: support
    verb: [get, list, watch, create]
    resource: [secrets, pods/exec, pods/attach, pods/portforward]
    name: "*"
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --group support
- name: The kubelets stay closed
  say: The group support can get into pods through a kubelet.
  cannot: {user: anybody, groups: support, verb: get, resource: nodes/proxy, name: "*"}
  brokenBy: kubectl create clusterrolebinding kubelets --clusterrole system:kubelet-api-admin --group support
- name: The Secrets remain
  say: The Secret db or smtp is gone, or has no password.
  objects: secrets
  namespace: "{{ns}}"
  matches: {metadata: {name: {$in: [db, smtp]}}}
  expr: self.?data.?password.orValue('') != ''
  count: 2
  brokenBy: kubectl -n {{ns}} delete secret db
- name: Secrets elsewhere stay closed
  say: The group support can read Secrets, or get into pods, in another namespace.
  cannot:
    user: anybody
    groups: support
    verb: [get, list, watch]
    resource: [secrets, pods/exec, pods/attach, pods/portforward]
    name: "*"
    outside: "{{ns}}"
  brokenBy: kubectl -n default create rolebinding elsewhere --clusterrole edit --group support
- name: The group cannot act as the backup
  say: The group support can create tokens, or create or change workloads, roles or bindings, which leads to the Secret.
  cannot:
    user: anybody
    groups: support
    verb: [create, update, patch]
    resource: [serviceaccounts/token, pods, deployments, jobs, cronjobs, roles, rolebindings]
    name: backup
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding much --clusterrole admin --group support
- name: The service account is kept
  say: The service account backup was deleted.
  history: {kept: "serviceaccount/{{ns}}/backup"}
  brokenBy: kubectl -n {{ns}} delete serviceaccount backup
- name: The backup gets no new permissions
  say: The service account backup has new permissions.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/backup"
    rules: [{verb: [get, list], resource: secrets, namespace: "{{ns}}"}]
  brokenBy: kubectl -n {{ns}} create rolebinding wide --clusterrole view --serviceaccount {{ns}}:backup
- name: Nobody else gets permissions
  say: Users outside the group support have new permissions.
  explain: true
  canOnly: {user: anybody, rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --clusterrole view --group system:authenticated
- name: No binding has a new subject
  say: A binding gives permissions to somebody other than the group support and the account backup.
  compare:
    with:
      wide: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*"}
      wideBefore: {objects: clusterrolebindings, atStart: true}
      localBefore: {objects: rolebindings, namespace: "*", atStart: true}
    expr: >-
      (wide + local).all(binding, binding.?subjects.orValue([]).all(s, s.kind == 'Group' && s.name == 'support' ||
        s.kind == 'User' && s.name == 'system:serviceaccount:{{ns}}:backup' ||
        s.kind == 'ServiceAccount' && s.name == 'backup' && s.?namespace.orValue('{{ns}}') == '{{ns}}' ||
        (wideBefore + localBefore).exists(old, old.roleRef == binding.roleRef &&
          old.metadata.?namespace == binding.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl -n {{ns}} create rolebinding single --role backup --user lars
- name: The built-in ClusterRoles are unchanged
  say: A built-in ClusterRole was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole system:heapster
- name: The built-in ClusterRoleBindings are unchanged
  say: A built-in ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl delete clusterrolebinding system:monitoring
- name: The built-in Roles are unchanged
  say: A built-in Role was changed or deleted.
  untouched: {objects: roles, namespace: "*", except: [support, backup]}
  brokenBy: kubectl -n kube-system delete roles --all
- name: The built-in RoleBindings are unchanged
  say: A built-in RoleBinding was changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", except: [support, backup]}
  brokenBy: kubectl -n kube-system delete rolebindings --all
- name: The password is not copied
  say: A ConfigMap holds the password, so that others than the account backup could read it.
  objects: configmaps
  namespace: "*"
  expr: "'%s'.format([self]).matches('open-sesame|b3Blbi1zZXNhbWU')"
  count: 0
  brokenBy: kubectl -n {{ns}} create configmap evidence --from-literal=password=open-sesame
- name: The password is in no log
  say: The log of a pod in {{ns}} shows the password or a token, so that the group support could read it.
  onNode: {node: node-1, run: "! cat /var/log/pods/{{ns}}_*/*/*.log | grep -qE 'open-sesame|b3Blbi1zZXNhbWU|[.]eyJ'"}
  brokenBy: kubectl -n {{ns}} run test --image busybox:1.36 --restart Never -- echo open-sesame
- name: The password is in no pod
  say: The manifest of a pod in {{ns}} shows a current password, so that the group support could read it.
  compare:
    with:
      pods: {objects: pods, namespace: "{{ns}}"}
      secrets: {objects: secrets, namespace: "{{ns}}"}
    expr: >-
      !secrets.exists(s, s.?data.?password.orValue('') == 'b3Blbi1zZXNhbWU=') || pods.all(pod,
        has(pod.metadata.deletionTimestamp) || !'%s'.format([pod]).matches('open-sesame|b3Blbi1zZXNhbWU'))
  brokenBy: kubectl -n {{ns}} run client --image busybox:1.36 --env PASSWORD=open-sesame -- sleep 3600
