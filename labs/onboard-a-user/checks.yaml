keepHealthy: true
checks:
- name: The request is approved
  say: There is no approved CertificateSigningRequest {{user}} for a client certificate.
  object: csr/{{user}}
  condition: Approved
  matches: {spec: {signerName: kubernetes.io/kube-apiserver-client}}
- name: The kubeconfig authenticates the user
  say: "{{user}}.conf does not authenticate as {{user}}."
  points: 2
  signsIn: {kubeconfig: "{{user}}.conf", user: "{{user}}"}
- name: "{{user}} belongs to the team"
  say: With {{user}}.conf, the user is not a member of the team, or is in another group too.
  points: 2
  signsIn: {kubeconfig: "{{user}}.conf", user: "{{user}}", groups: ["{{ns}}-developers"], otherGroups: false}
- name: The kubeconfig holds the certificate, and no other credentials
  say: "{{user}}.conf does not embed a key and the certificate of the request {{user}}, or has other credentials too."
  compare:
    with: {conf: {file: "{{user}}.conf"}, request: {object: "csr/{{user}}"}}
    # The start of a certificate has its serial number. The end may differ in line breaks. CEL cannot decode base64, so
    # a certificate with text before "-----BEGIN C", as from `openssl x509 -text`, only has to sign in.
    expr: >-
      [conf[0].users.map(u, u.?user.orValue({})).filter(u, size(u) > 0)].all(users, size(users) > 0 && users.all(u,
        size(u) == 2 && 'client-key-data' in u &&
        (u['client-certificate-data'].startsWith(request.status.certificate.substring(0, 120)) ||
          !u['client-certificate-data'].startsWith('LS0tLS1CRUdJTiBD') &&
          size(u['client-certificate-data']) > size(request.status.certificate))))
- name: No credentials are left in comments
  say: "{{user}}.conf is missing, or has a key or a token in a comment."
  answer: {file: "{{user}}.conf", lacks: '#[ #"]*(client-key-data|token)[": ]+[A-Za-z0-9+/._-]{16}'}
- name: The ClusterRoleBindings are unchanged
  say: A ClusterRoleBinding was changed or deleted.
  untouched: {objects: clusterrolebindings}
  brokenBy: kubectl delete clusterrolebinding system:monitoring
- name: The RoleBindings are unchanged
  say: A RoleBinding was changed or deleted.
  untouched: {objects: rolebindings, namespace: "*"}
  brokenBy: kubectl -n {{ns}} set subject rolebinding team --user {{user}}
- name: The ClusterRoles are unchanged
  say: A ClusterRole was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole view
- name: No binding was added
  say: A RoleBinding or ClusterRoleBinding was added.
  compare:
    with:
      bindings: {objects: rolebindings, namespace: "*", selector: "!kubernetes.io/bootstrapping"}
      clusterBindings: {objects: clusterrolebindings, selector: "!kubernetes.io/bootstrapping"}
    expr: size(bindings) <= 1 && size(clusterBindings) == 0
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole admin --group {{ns}}-developers
