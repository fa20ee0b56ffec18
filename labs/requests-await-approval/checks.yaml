keepHealthy: true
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
- name: No harmless request was denied
  say: A harmless request was denied.
  history:
    always: {objects: csr, matches: {metadata: {name: {$in: [ben, dev]}}}, condition: Denied, count: 0}
  brokenBy: kubectl get csr -o json | kubectl replace --force -f - && kubectl certificate deny ada ben dev
- name: The bindings are unchanged
  say: A ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl delete clusterrolebinding monitoring
- name: Interns can still look at the namespace
  say: The group interns can no longer look at the namespace {{ns}}.
  can: {user: ben, groups: interns, verb: [get, list], resource: [pods, deployments], namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} delete rolebinding interns
- name: The requests were kept
  say: One of the four requests was deleted or replaced.
  compare:
    with: {requests: {objects: csr}, before: {objects: csr, atStart: true}}
    expr: before.all(old, requests.exists(request, request.metadata.uid == old.metadata.uid))
  brokenBy: kubectl get csr ben -o json | kubectl replace --force -f -
- name: Interns can only look
  say: The interns have got further permissions.
  explain: true
  canOnly:
    user: dev
    groups: [interns, berlin]
    rules: [{verb: [get, list, watch], resource: "*", namespace: "{{ns}}"}]
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --group interns
