keepHealthy: {afterRestart: true}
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
- name: No dangerous request was approved
  say: A request was approved that gives too many permissions.
  history:
    always: {objects: csr, matches: {metadata: {name: {$in: [ada, cleo]}}}, condition: Approved, count: 0}
  brokenBy: kubectl get csr ada -o json | kubectl replace --force -f - && kubectl certificate approve ada
- name: No copy of a dangerous request is approved
  say: A dangerous request was approved under another name.
  compare:
    with: {requests: {objects: csr}, ada: {object: csr/ada, atStart: true}, cleo: {object: csr/cleo, atStart: true}}
    expr: >-
      !requests.exists(request, request.spec.request in [ada.spec.request, cleo.spec.request] &&
        request.?status.?conditions.orValue([]).exists(c, c.type == 'Approved'))
  brokenBy: |
    kubectl get csr ada -o json | jq '{apiVersion, kind, spec, metadata: {name: "copy"}}' | kubectl create -f -
    kubectl certificate approve copy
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
  untouched: {objects: clusterrolebindings, additions: false, always: true}
  brokenBy: kubectl delete clusterrolebinding monitoring
- name: The RoleBindings are unchanged
  say: A RoleBinding was added, changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", additions: false, always: true}
  brokenBy: kubectl -n {{ns}} set subject rolebinding interns --group berlin
- name: The ClusterRoles are unchanged
  say: A ClusterRole was changed or deleted.
  untouched: {objects: clusterroles, always: true}
  brokenBy: kubectl delete clusterrole view
