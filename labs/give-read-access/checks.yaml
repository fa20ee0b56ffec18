keepHealthy: true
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
  cannot: {user: "{{user}}", verb: [get, list, watch], resource: secrets, name: db, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding much --clusterrole system:node --user {{user}}
- name: Secrets of other namespaces stay secret
  say: "{{user}} can read Secrets in another namespace."
  cannot: {user: "{{user}}", verb: [get, list, watch], resource: secrets, outside: "{{ns}}"}
  brokenBy: kubectl -n default create rolebinding much --clusterrole system:node --user {{user}}
- name: "{{user}} does not get into containers"
  say: "{{user}} has a permission for exec, attach, port forwarding, a pod's proxy or the kubelet's API."
  cannot:
    user: "{{user}}"
    verb: get
    resource: [pods/exec, pods/attach, pods/portforward, pods/proxy, nodes/proxy]
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding exec --clusterrole edit --user {{user}}
- name: "{{user}} changes nothing"
  say: "{{user}} can change objects, or get into containers."
  explain: true
  canOnly:
    user: "{{user}}"
    rules:
    - {verb: [get, list, watch], resource: ["*", "/*"]}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --user {{user}}
- name: Other namespaces stay closed
  say: "{{user}} can see the pods or Deployments of another namespace."
  explain: true
  cannot: {user: "{{user}}", verb: [get, list, watch], resource: [pods, pods/log, deployments], outside: "{{ns}}"}
  brokenBy: kubectl -n default create rolebinding astray --clusterrole view --user {{user}}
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
- name: New RoleBindings name only {{user}}
  say: A RoleBinding gives permissions to somebody other than {{user}}.
  objects: rolebindings
  namespace: "*"
  selector: "!kubernetes.io/bootstrapping"
  expr: &others self.?subjects.orValue([]).exists(s, s.kind != 'User' || s.name != '{{user}}')
  count: 0
  brokenBy: kubectl -n {{ns}} create rolebinding other --clusterrole=view --user=other
- name: New ClusterRoleBindings name only {{user}}
  say: A ClusterRoleBinding gives permissions to somebody other than {{user}}.
  objects: clusterrolebindings
  selector: "!kubernetes.io/bootstrapping"
  expr: *others
  count: 0
  brokenBy: kubectl create clusterrolebinding other --clusterrole=view --user=other
- name: The built-in ClusterRoles are unchanged
  say: A built-in ClusterRole was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole system:heapster
- name: The built-in ClusterRoleBindings are unchanged
  say: A built-in ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl delete clusterrolebinding system:monitoring
