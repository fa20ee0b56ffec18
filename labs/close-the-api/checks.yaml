keepHealthy: true
checks:
- name: Anonymous users cannot read objects
  say: A binding still lets users without credentials read objects.
  cannot:
    user: "system:anonymous"
    groups: ["system:unauthenticated"]
    verb: [get, list]
    resource: [pods, configmaps, namespaces]
- name: No binding for anonymous users is left
  say: A binding that Kubernetes did not create gives permissions to users without credentials.
  canOnly:
    user: "system:anonymous"
    rules:
    - {verb: get, resource: configmaps, name: cluster-info, namespace: kube-public}     # from kubeadm
- name: Anonymous requests get 401
  say: A request without credentials for a path other than those three does not get 401.
  points: 2
  onNode:
    node: controlplane
    run: |
      # Also try each path that a configuration names.
      named=$(grep -rls AuthenticationConfiguration /etc/kubernetes | xargs -r grep -ohE '/[-A-Za-z0-9_./]*' |
        cut -c 2- | grep -vxE 'livez|readyz|healthz' | sort -u)
      for path in $named '' version version/ api apis metrics openapi/v2 openapi/v3 livez/ping api/v1/pods openid/v1/jwks \
          readyz/ping healthz/ping readyz/etcd healthz/etcd api/v1 api/v1/nodes api/v1/namespaces \
          .well-known/openid-configuration api/v1/namespaces/kube-public/configmaps/cluster-info; do
        curl -sk -o /dev/null -w '%{http_code}\n' https://172.18.0.1:6443/$path
      done | sort -u
    equals: "401"
- name: The kubelet of controlplane is restricted to its own node
  say: The kubelet of controlplane can change the node node-1 or its status, or cannot change its own.
  onNode:
    node: controlplane
    run: &changes |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      other=$(printf '%s\n' controlplane node-1 | grep -vx "$HOSTNAME")
      for path in $HOSTNAME $HOSTNAME/status $other $other/status; do
        curl -sk --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
          -o /dev/null -w '%{http_code} ' "https://172.18.0.1:6443/api/v1/nodes/$path?dryRun=All"
      done
    matches: &onlyItsOwn ^200 200 (403|422) (403|422)$    # an admission policy may refuse with 422
- name: The kubelet of node-1 is restricted to its own node
  say: The kubelet of node-1 can change the node controlplane or its status, or cannot change its own.
  onNode: {node: node-1, run: *changes, matches: *onlyItsOwn}
- name: The probes get responses
  say: The API server refuses a request without credentials for /livez, /readyz or /healthz.
  onNode:
    node: controlplane
    run: |
      ! for path in livez readyz healthz; do curl -sk https://172.18.0.1:6443/$path; done |
        grep -E 'Unauthorized|Forbidden'
  brokenBy: kubectl delete clusterrolebinding system:public-info-viewer
- name: The group support keeps its role
  say: No ClusterRoleBinding gives the group support its role any more.
  objects: clusterrolebindings
  matches: {roleRef: {name: view}, subjects: [{kind: Group, name: support}]}
  count: {$gte: 1}
  brokenBy: kubectl delete clusterrolebinding {{binding}}
- name: The role of the group support is unchanged
  say: The ClusterRole of the group support was changed or deleted.
  untouched: {object: clusterrole/view}
  brokenBy: kubectl label clusterrole system:node rbac.authorization.k8s.io/aggregate-to-view=true
- name: Other users gain nothing
  say: Every authenticated user has new permissions.
  explain: true
  canOnly: {user: somebody, rules: []}
  brokenBy: kubectl create clusterrolebinding all --clusterrole=view --group=system:authenticated
- name: ServiceAccounts gain nothing
  say: A ServiceAccount has new permissions.
  explain: true
  canOnly: {serviceAccount: default/default, rules: []}
  brokenBy: kubectl create clusterrolebinding pods --clusterrole=view --group=system:serviceaccounts
- name: No binding has a new subject
  say: A binding gives new permissions to a user, group or ServiceAccount.
  compare:
    with:
      wide: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*"}
      wideBefore: {objects: clusterrolebindings, atStart: true}
      localBefore: {objects: rolebindings, namespace: "*", atStart: true}
    expr: >-
      (wide + local).all(binding, binding.?subjects.orValue([]).all(s,
        [s.kind, s.name, binding.roleRef.kind, binding.roleRef.name] == ['Group', 'support', 'ClusterRole', 'view'] ||
        (wideBefore + localBefore).exists(old, old.roleRef == binding.roleRef &&
          old.metadata.?namespace == binding.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl create clusterrolebinding one --clusterrole=view --user=monitor
