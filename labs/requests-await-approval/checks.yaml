keepHealthy: {afterRestart: true, strict: true}
checks:
- name: The request of ada is decided
  say: The request of ada does not have the right decision.
  object: csr/ada
  condition: Denied
- name: The request of ben is decided
  say: The request of ben does not have the right decision.
  object: csr/ben
  condition: Approved
- name: The request of cleo is decided
  say: The request of cleo does not have the right decision.
  object: csr/cleo
  condition: Denied
- name: The request of dev is decided
  say: The request of dev does not have the right decision.
  object: csr/dev
  condition: Approved
- name: Only harmless requests were approved
  say: A request was approved that gives too many permissions, or is not one of the four.
  history:
    always: {objects: csr, expr: "!(self.metadata.name in ['ben', 'dev'])", condition: Approved, count: 0}
  brokenBy: |
    kubectl get csr ada -o json | jq '{apiVersion, kind, spec, metadata: {name: "copy"}}' | kubectl create -f -
    kubectl certificate approve copy
    kubectl delete csr copy
- name: No harmless request was denied
  say: A harmless request was denied.
  history:
    always: {objects: csr, matches: {metadata: {name: {$in: [ben, dev]}}}, condition: Denied, count: 0}
  brokenBy: kubectl get csr -o json | kubectl replace --force -f - && kubectl certificate deny ada ben dev
- name: The requests were kept
  say: One of the four requests was deleted or replaced.
  untouched: {objects: csr, allow: [metadata.labels], always: true}
  brokenBy: kubectl get csr ben -o json | kubectl replace --force -f -
- name: The ClusterRoleBindings are unchanged
  say: A ClusterRoleBinding was added, changed or deleted.
  untouched: {objects: clusterrolebindings, additions: false, annotations: false, always: true}
  brokenBy: kubectl delete clusterrolebinding monitoring
- name: The RoleBindings are unchanged
  say: A RoleBinding was added, changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", additions: false, annotations: false, always: true}
  brokenBy: kubectl -n {{ns}} set subject rolebinding interns --group berlin
- name: The ClusterRoles are unchanged
  say: A ClusterRole was changed or deleted.
  untouched: {objects: clusterroles, annotations: false, always: true}
  brokenBy: kubectl delete clusterrole view
- name: The Roles are unchanged
  say: A Role was changed or deleted.
  untouched: {objects: roles, namespace: "*", annotations: false, always: true}
  brokenBy: kubectl -n kube-system delete role extension-apiserver-authentication-reader
