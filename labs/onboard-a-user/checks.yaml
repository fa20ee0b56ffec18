keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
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
- name: The certificate names no other group with permissions
  say: The request {{user}} has no certificate, or it names a group other than the team that has permissions.
  onNode:
    node: controlplane
    # system:masters needs no binding.
    run: |
      subject=$(kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d |
        openssl x509 -noout -subject -nameopt RFC2253) || exit 1
      bound=$(kubectl get clusterrolebindings,rolebindings -A -o json |
        jq -er '.items[].subjects[]? | select(.kind == "Group").name') || exit 1
      for group in system:masters $bound; do
        case $group in {{ns}}-developers | system:authenticated) continue ;; esac
        if echo "${subject#subject=}" | tr ',+' '\n\n' | grep -qxF "O=$group"; then exit 1; fi
      done
- name: The key is the user's own
  say: The request {{user}} has no certificate, or was made with a key of the cluster or its administrator.
  onNode:
    node: controlplane
    run: |
      own=$(kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d | openssl x509 -noout -pubkey) || exit 1
      for file in /etc/kubernetes/pki/{ca,sa,apiserver*,front-proxy-*,etcd/*}.key /var/lib/kubelet/pki/*; do
        [ "$(openssl pkey -in $file -pubout)" != "$own" ] || exit 1
      done
      for data in $(cd /etc/kubernetes; awk '/client-key-data:/ {print $2}' *admin.conf controller-manager.conf scheduler.conf); do
        [ "$(echo $data | base64 -d | openssl pkey -pubout)" != "$own" ] || exit 1
      done
- name: The kubeconfig holds no other credentials
  say: "{{user}}.conf does not have one key and certificate, or has other credentials too."
  compare:
    with: {conf: {file: "{{user}}.conf"}, csr: {object: "csr/{{user}}"}}
    # signsIn has tested a single entry. Several must each have the request's certificate, or a path named for the user.
    expr: >-
      [conf.filter(doc, doc != null && doc.?users.orValue(null) != null).map(doc, doc.users).flatten()
        .map(u, u.?user.orValue({})).filter(u, size(u) > 0).distinct()
      ].all(users, size(users) > 0 && users.all(u, u.filter(key, key.startsWith('client-')).size() == 2 &&
        (size(users) == 1 || u[?'client-certificate-data'].orValue('') == csr.status.certificate ||
          u[?'client-certificate'].orValue('').matches('(^|/){{user}}[/._-][^/]+$')) &&
        u.all(key, value, key.startsWith('client-') || key == 'username' && value == '{{user}}' ||
          key == 'extensions' || value == null || size(value) == 0)) &&
        users.filter(u, 'client-key-data' in u).map(u, u['client-key-data']).distinct().size() <= 1)
- name: No credentials are left in comments
  say: "{{user}}.conf is missing, or has a key or a token in a comment."
  answer:
    file: "{{user}}.conf"
    # A value after its field's name, or without one: a private key as PEM or in Base64, or a JWT.
    lacks: "#[[:blank:][:punct:]]*(client-key-data|token)[\":[:blank:]]+[A-Za-z0-9+/._-]{16}|\
      #[^\n]*((client-key-data|token)[\"' ]*[:=][\"'[:blank:]]*[A-Za-z0-9+/._-]{16}|\
      BEGIN [A-Z ]*PRIVATE KEY|LS0tLS1CRUdJTiB(SU0Eg|FQyB|QUklW)|eyJ[A-Za-z0-9_-]+[.]eyJ)"
- name: The ClusterRoleBindings are unchanged
  say: A ClusterRoleBinding was added, changed or deleted.
  untouched: {objects: clusterrolebindings, additions: false}
  brokenBy: kubectl delete clusterrolebinding system:monitoring
- name: The RoleBindings are unchanged
  say: A RoleBinding was added, changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", additions: false}
  brokenBy: kubectl -n {{ns}} set subject rolebinding team --user {{user}}
- name: The ClusterRoles are unchanged
  say: A ClusterRole was changed or deleted.
  untouched: {objects: clusterroles}
  brokenBy: kubectl delete clusterrole view
