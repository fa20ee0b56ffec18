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
  cannot: {user: "{{user}}", verb: [get, list, watch], resource: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding much --clusterrole system:node --user {{user}}
- name: "{{user}} changes nothing"
  say: "{{user}} can change pods or Deployments."
  cannot:
    user: "{{user}}"
    verb: [create, update, patch, delete, deletecollection]
    resource: [pods, pods/exec, deployments, deployments/scale]
    namespace: "{{ns}}"
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --user {{user}}
- name: Other namespaces stay closed
  say: "{{user}} can see the pods of other namespaces."
  cannot: {user: "{{user}}", verb: [get, list, watch], resource: pods, namespace: kube-system}
  brokenBy: kubectl create clusterrolebinding everywhere --clusterrole view --user {{user}}
