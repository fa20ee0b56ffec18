keepHealthy:
  strict: true
  afterRestart: true
  except: [role/{{ns}}/scaler, rolebinding/{{ns}}/scaler]
checks:
- name: The tool lists pods
  say: The account scaler cannot list the pods in {{ns}}.
  can: {serviceAccount: "{{ns}}/scaler", verb: list, resource: pods, namespace: "{{ns}}"}
- name: The tool finds the Deployment
  say: The account scaler cannot read the Deployment web.
  can: {serviceAccount: "{{ns}}/scaler", verb: get, resource: deployments, name: web, namespace: "{{ns}}"}
- name: The tool scales it
  say: The account scaler cannot scale the Deployment web.
  can: {serviceAccount: "{{ns}}/scaler", verb: patch, resource: deployments/scale, name: web, namespace: "{{ns}}"}
- name: It creates and deletes nothing
  say: The account scaler can create or delete objects.
  cannot: {serviceAccount: "{{ns}}/scaler", verb: [create, delete, deletecollection], resource: [pods, deployments, secrets], namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:scaler
- name: It sees no pods in other namespaces
  say: The account scaler can see the pods of other namespaces.
  cannot: {serviceAccount: "{{ns}}/scaler", verb: [get, list, watch], resource: pods, outside: "{{ns}}"}
  brokenBy: kubectl create clusterrolebinding everywhere --clusterrole view --serviceaccount {{ns}}:scaler
- name: Other accounts get no permissions
  say: The service account default has new permissions too.
  explain: true
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --role scaler --group system:serviceaccounts
- name: Accounts of other namespaces get no permissions
  say: A service account of another namespace has new permissions too.
  explain: true
  canOnly: {serviceAccount: default/scaler, rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding other --role scaler --serviceaccount default:scaler
- name: No further account is bound
  say: A binding names a user, a group or a service account other than the tool's.
  compare:
    with:
      local: {objects: rolebindings, namespace: "*"}
      global: {objects: clusterrolebindings}
      oldLocal: {objects: rolebindings, namespace: "*", atStart: true}
      oldGlobal: {objects: clusterrolebindings, atStart: true}
    # The first binding may be created again with its old subject. The previous constraint checks that account.
    expr: >-
      (local + global).all(b, b.?subjects.orValue([])
        .filter(s, !(oldLocal + oldGlobal).exists(old, old.metadata.uid == b.metadata.uid && s in old.?subjects.orValue([])))
        .map(s, s.kind != 'ServiceAccount' ? s.name :
          'system:serviceaccount:' + (has(s.namespace) ? s.namespace : b.metadata.namespace) + ':' + s.name)
        .all(name, name == 'system:serviceaccount:{{ns}}:scaler' || name == 'system:serviceaccount:default:scaler' &&
          b.metadata.name == 'scaler' && b.metadata.?namespace.orValue('') == '{{ns}}'))
  brokenBy: kubectl -n {{ns}} create rolebinding further --role scaler --serviceaccount default:default
- name: The built-in roles are unchanged
  say: A built-in ClusterRole was changed, which affects the accounts that have it.
  untouched: {objects: clusterroles}
  brokenBy: >-
    kubectl patch clusterrole system:controller:job-controller --type=json
    -p '[{op: add, path: /rules/-, value: {apiGroups: [apps], resources: [deployments], verbs: [get]}}]'
- name: The built-in bindings are unchanged
  say: A built-in ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl delete clusterrolebinding system:basic-user
- name: It reads no Secrets
  say: The account scaler can read Secrets.
  cannot: {serviceAccount: "{{ns}}/scaler", verb: [get, list, watch], resource: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding much --clusterrole admin --serviceaccount {{ns}}:scaler
- name: It has no other permissions
  say: The account scaler can do more than read and update the pods and Deployments of {{ns}}.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/scaler"
    rules:
    - verb: [get, list, watch, patch, update]
      resource: [pods, pods/log, pods/status, pods/resize, deployments, "deployments/*"]
      namespace: "{{ns}}"
    - {verb: "*", resource: deployments/scale, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding look --clusterrole view --serviceaccount {{ns}}:scaler
- name: It reads no metrics of pods
  say: The account scaler can read the metrics of pods, which are another kind of object.
  # canOnly accepts a rule for pods in every API group.
  cannot: {serviceAccount: "{{ns}}/scaler", verb: [get, list], resource: pods.metrics.k8s.io, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding metrics --clusterrole cluster-admin --serviceaccount {{ns}}:scaler
- name: The built-in Roles are unchanged
  say: A Role that the cluster's components need was changed or deleted.
  untouched: {objects: roles, namespace: "*", except: [scaler]}
  brokenBy: kubectl -n kube-system delete roles --all
- name: The built-in RoleBindings are unchanged
  say: A RoleBinding that the cluster's components need was changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", except: [scaler]}
  brokenBy: kubectl -n kube-system delete rolebindings --all
