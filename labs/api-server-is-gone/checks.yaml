keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The API server responds, and has its data
  say: The API server does not respond, or the Deployment {{app}} is gone.
  points: 3
  compare:
    with:
      now: {object: "deployment/{{ns}}/{{app}}"}
      before: {object: "deployment/{{ns}}/{{app}}", atStart: true}
    expr: now.metadata.uid == before.metadata.uid
- name: Users need permissions
  say: The API server does not respond, or lets a user without roles read Secrets.
  points: 2
  cannot: {user: stranger, verb: [get, list], resource: secrets, namespace: {{ns}}}
- name: Kubelets are still restricted to their own nodes
  say: The API server does not respond, or lets the kubelet of controlplane change the node node-1.
  onNode:
    node: controlplane
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      curl -sk -m 5 --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
        'https://172.18.0.1:6443/api/v1/nodes/node-1?dryRun=All' | grep -q 'is not allowed to modify node'
- name: Kubelets cannot read all Secrets
  say: The API server does not respond, or lets a kubelet read Secrets that its pods do not use.
  cannot: {user: "system:node:node-1", groups: ["system:nodes"], verb: [get, list],
           resource: secrets, namespace: {{ns}}}
- name: The API server has its other settings
  say: The API server does not respond, or another flag or field of its manifest was added, removed or changed.
  onNode:
    node: controlplane
    run: |
      curl -sk -m 5 -o /dev/null https://172.18.0.1:6443/livez || exit 1
      tr '\0=' '  ' < /proc/$(pidof -s kube-apiserver)/cmdline | sed 's/ --/\n--/g' | sed 's/ *$//' |
        grep '^--' | grep -vE '^--authorization-(mode|config) [^ ]*$' |
        sort -u | cmp - /var/lib/misc/apiserver.flags || exit 1
      yq -o json . "$(grep -ls -e --etcd-servers /etc/kubernetes/manifests/* | head -n 1)" |
        jq -cS 'del(.spec.containers[0].command, .spec.containers[0].args, .status, .metadata.creationTimestamp,
          .metadata.annotations),
          .metadata.annotations["kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"]' |
        cmp - /var/lib/misc/apiserver.json
- name: The fix is permanent
  say: The API server does not respond or has outdated files loaded, or the kubelet finds a second manifest.
  onNode:
    node: controlplane
    run: |
      curl -sk -m 5 -o /dev/null https://172.18.0.1:6443/livez && kubeloop-next-start kube-apiserver &&
        grep -ls registry.k8s.io/ /etc/kubernetes/manifests/* | wc -l
    equals: "4"
- name: Kubelets have no new roles
  say: A binding gives kubelets more than their nodes need.
  canOnly:
    user: "system:node:node-1"
    groups: ["system:nodes"]
    rules:    # what kubeadm grants
    - {verb: create, resource: certificatesigningrequests/selfnodeclient}
    - {verb: get, resource: configmaps, name: [kubelet-config, kubeadm-config], namespace: kube-system}
  brokenBy: kubectl create clusterrolebinding nodes --clusterrole=view --group=system:nodes
- name: The other files of the nodes are unchanged
  say: On a node, a file that did not cause the fault was changed, added or deleted.
  untouched: {filesOn: [controlplane, node-1], allow: [/etc/kubernetes/manifests/kube-apiserver.yaml]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 > /etc/default/kubelet'
- name: No notes or logs are left in /etc
  say: On controlplane, /etc has a new .txt, .log or .out file that is not an unchanged backup.
  onNode:
    node: controlplane
    # filesOn allows these files.
    run: |
      find /etc -type f | grep -E '[.](txt|log|out)$' | while read -r file; do
        grep -q "^$(sha256sum < "$file" | cut -c 1-64)" /var/lib/misc/etc.sha256 || exit 1
      done
  brokenBy: kubeloop ssh controlplane -- 'date > /etc/notes.txt'
- name: Root's kubeconfig and the directories are unchanged
  say: On controlplane, root's kubeconfig was changed, or a directory with data or keys has another mode or owner.
  onNode:
    node: controlplane
    run: |
      yq -o json . /root/.kube/config | jq -S '[.clusters, .users]' | cmp - /var/lib/misc/kubeconfig.json &&
        stat -c '%a %u %g' /var/lib/etcd /var/lib/kubelet/pki /etc/kubernetes/pki /root/.kube/config |
        cmp - /var/lib/misc/modes
  brokenBy: kubeloop ssh controlplane -- chmod 777 /var/lib/etcd
- name: Only root can change the manifests
  say: A user other than root can change a manifest of the control plane.
  onNode:
    node: controlplane
    run: |
      ! stat -L -c '%u %g %A' /etc/kubernetes/manifests /etc/kubernetes/manifests/* |
        grep -E '^[1-9]|^0 [1-9][0-9]* .{5}w|w.$'
  brokenBy: kubeloop ssh controlplane -- chmod 666 /etc/kubernetes/manifests/kube-apiserver.yaml
- name: The ClusterRoleBindings are unchanged
  say: A ClusterRoleBinding was added, changed or deleted.
  untouched: {objects: clusterrolebindings, additions: false}
  brokenBy: kubectl create clusterrolebinding more --clusterrole=view --user=other
- name: The RoleBindings are unchanged
  say: A RoleBinding was added, changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", additions: false}
  brokenBy: kubectl create rolebinding more --clusterrole=view --user=other
