keepHealthy: true
checks:
- name: The request is approved
  say: There is no approved CertificateSigningRequest {{user}} for a client certificate.
  object: csr/{{user}}
  condition: Approved
  matches: {spec: {signerName: kubernetes.io/kube-apiserver-client}}
- name: The kubeconfig authenticates the user
  say: "{{user}}.conf does not authenticate as {{user}} with the certificate of the request."
  points: 2
  signsIn: {kubeconfig: "{{user}}.conf", user: "{{user}}", csr: "{{user}}"}
- name: "{{user}} belongs to the team"
  say: With {{user}}.conf, the user is not a member of the team.
  points: 2
  signsIn: {kubeconfig: "{{user}}.conf", user: "{{user}}", groups: ["{{ns}}-developers"]}
- name: The certificate of the request has only the permissions of the team
  say: The request {{user}} has no certificate for {{user}} in the team, or it names a further group that has permissions.
  onNode:
    node: controlplane
    # system:masters needs no binding.
    run: |
      subject=$(kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d |
        openssl x509 -noout -subject -nameopt RFC2253) || exit 1
      names() { echo "${subject#subject=}" | tr ',+' '\n\n' | grep -qxF "$1"; }
      names CN={{user}} && names O={{ns}}-developers || exit 1
      bound=$(kubectl get clusterrolebindings,rolebindings -A -o json |
        jq -er '.items[].subjects[]? | select(.kind == "Group").name') || exit 1
      for group in system:masters $bound; do
        case $group in {{ns}}-developers | system:authenticated) continue ;; esac
        if names "O=$group"; then exit 1; fi
      done
- name: The kubeconfig holds the certificate, and no other credentials
  say: "{{user}}.conf does not have a key and the certificate of the request {{user}}, or has other credentials too."
  compare:
    with: {conf: {file: "{{user}}.conf"}, request: {object: "csr/{{user}}"}}
    # The start of a certificate has its serial number. The end may differ in line breaks. CEL cannot decode base64, so
    # a certificate with text before "-----BEGIN C", as from `openssl x509 -text`, only has to sign in.
    # So does one in a file of its own, if there is no other user.
    expr: >-
      [conf[0].users.map(u, u.?user.orValue({})).filter(u, size(u) > 0)].all(users, size(users) > 0 && users.all(u,
        size(u) == 2 && ('client-key-data' in u || 'client-key' in u) &&
        ('client-certificate' in u ? users.all(other, other == u) :
          u['client-certificate-data'].startsWith(request.status.certificate.substring(0, 120)) ||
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
      bindings: {objects: rolebindings, namespace: "*"}
      before: {objects: rolebindings, namespace: "*", atStart: true}
      clusterBindings: {objects: clusterrolebindings}
      clusterBefore: {objects: clusterrolebindings, atStart: true}
    expr: size(bindings) <= size(before) && size(clusterBindings) <= size(clusterBefore)
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole admin --group {{ns}}-developers
