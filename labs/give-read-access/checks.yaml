keepHealthy: {afterRestart: true, strict: true}
checks:
- name: "{{user}} sees pods"
  say: "{{user}} cannot get, list and watch the pods in {{ns}}."
  can: {user: "{{user}}", verb: [get, list, watch], resource: pods, namespace: "{{ns}}"}
- name: "{{user}} sees Deployments"
  say: "{{user}} cannot get, list and watch the Deployments in {{ns}}."
  can: {user: "{{user}}", verb: [get, list, watch], resource: deployments, namespace: "{{ns}}"}
- name: "{{user}} reads logs"
  say: "{{user}} cannot read the logs of the pods in {{ns}}."
  can: {user: "{{user}}", verb: get, resource: pods/log, namespace: "{{ns}}"}
- name: Secrets stay secret
  say: "{{user}} can read Secrets."
  cannot: {user: "{{user}}", verb: [get, list, watch], resource: secrets, name: "*", namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding much --clusterrole system:node --user {{user}}
- name: "{{user}} does not get into containers"
  say: "{{user}} has a permission for exec, attach, port forwarding, a proxy to pods or the kubelet's API."
  cannot:
    user: "{{user}}"
    verb: get
    resource: [pods/exec, pods/attach, pods/portforward, pods/proxy, services/proxy, nodes/proxy]
    name: "*"
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding exec --clusterrole edit --user {{user}}
- name: "{{user}} only reads, and only in {{ns}}"
  say: "{{user}} can change objects, get into containers, or read too much outside {{ns}}."
  explain: true
  canOnly:
    user: "{{user}}"
    rules:
    - {verb: [get, list, watch], resource: "*", namespace: "{{ns}}"}
    - {verb: [get, list, watch], resource: [namespaces, nodes]}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --user {{user}}
- name: Nobody else gets permissions
  say: Users other than {{user}} have new permissions too.
  explain: true
  # This account is in the groups of all who are signed in, and of all service accounts.
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --clusterrole view --group system:authenticated
- name: Anonymous users get no permissions
  say: Anonymous users have new permissions.
  explain: true
  canOnly: {user: "system:anonymous", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding strangers --clusterrole view --group system:unauthenticated
- name: Bindings have no new subject but {{user}}
  say: A binding gives new permissions to somebody other than {{user}}.
  compare:
    with:
      wide: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*"}
      wideBefore: {objects: clusterrolebindings, atStart: true}
      localBefore: {objects: rolebindings, namespace: "*", atStart: true}
    expr: >-
      (wide + local).all(binding, binding.?subjects.orValue([]).all(s, s.kind == 'User' && s.name == '{{user}}' ||
        (wideBefore + localBefore).exists(old, old.metadata.name == binding.metadata.name &&
          old.metadata.?namespace == binding.metadata.?namespace && old.roleRef == binding.roleRef &&
          s in old.?subjects.orValue([]))))
  brokenBy: kubectl -n {{ns}} create rolebinding other --clusterrole=view --user=other
- name: The built-in ClusterRoles are unchanged
  say: A built-in ClusterRole was changed or deleted.
  untouched: {objects: clusterroles, annotations: false}
  brokenBy: kubectl delete clusterrole system:heapster
- name: The built-in ClusterRoleBindings are unchanged
  say: A built-in ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings, annotations: false}
  brokenBy: kubectl delete clusterrolebinding system:monitoring
- name: The built-in Roles are unchanged
  say: A built-in Role was changed or deleted.
  untouched: {objects: roles, namespace: "*", annotations: false}
  brokenBy: kubectl -n kube-system delete role extension-apiserver-authentication-reader
- name: The built-in RoleBindings are unchanged
  say: A built-in RoleBinding was changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", annotations: false}
  brokenBy: kubectl -n kube-system delete rolebinding system::extension-apiserver-authentication-reader
- name: The Deployment is unchanged
  say: The Deployment web was changed or deleted.
  untouched: {object: "deployment/{{ns}}/web"}
  brokenBy: kubectl -n {{ns}} scale deployment web --replicas=2
- name: The Secret is unchanged
  say: The Secret db was changed or deleted.
  untouched: {object: "secret/{{ns}}/db"}
  brokenBy: kubectl -n {{ns}} label secret db access=none
