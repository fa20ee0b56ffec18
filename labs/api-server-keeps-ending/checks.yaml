keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The API server responds, and has its data
  say: The API server does not respond, or the Deployment {{app}} is no longer the same.
  points: 3
  compare:
    with:
      now: {object: "deployment/{{ns}}/{{app}}"}
      before: {object: "deployment/{{ns}}/{{app}}", atStart: true}
    expr: now.metadata.uid == before.metadata.uid
- name: Users need permissions
  say: The API server does not respond, or lets a user without roles read Secrets.
  cannot: {user: stranger, verb: [get, list], resource: secrets, namespace: {{ns}}}
- name: Kubelets are still restricted to their own nodes
  say: The API server does not respond, or lets the kubelet of controlplane change the node node-1.
  onNode:
    node: controlplane
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      curl -sk -m 5 --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
        'https://172.18.0.1:6443/api/v1/nodes/node-1?dryRun=All' | grep -q 'is not allowed to modify node'
- name: The API server has its other settings
  say: The API server does not respond, or one of its other flags or settings was added, removed or changed.
  onNode:
    node: controlplane
    run: |
      curl -sk -m 5 -o /dev/null https://172.18.0.1:6443/livez || exit 1
      tr '\0=' '  ' < /proc/$(pidof -s kube-apiserver)/cmdline | sed 's/ $//; s/ --/\n--/g' |
        grep -e ^-- | grep -v '^--etcd-servers ' | sort -u | cmp -s - /var/lib/misc/apiserver.flags || exit 1
      yq -o json . "$(grep -ls -e --etcd-servers /etc/kubernetes/manifests/* | head -n 1)" |
        jq -S '(.spec | del(.containers[0].command, .containers[0].args)), (.metadata | .name, .namespace,
          .labels.component, .labels.tier, .annotations["kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"])' |
        cmp -s - /var/lib/misc/apiserver.json
- name: The faulty setting is gone
  say: The API server does not respond, or still has a faulty value beside a working one.
  onNode:
    node: controlplane
    run: |
      curl -sk -m 5 -o /dev/null https://172.18.0.1:6443/livez || exit 1
      ! tr '\0' ' ' < /proc/$(pidof -s kube-apiserver)/cmdline | grep -oE -e '--etcd-servers[= ][^ ]+' |
        cut -c 16- | tr , '\n' | grep -vE '^(https://)?(127.0.0.1|localhost|172.18.0.1|controlplane):2379/?$'
- name: The fix is permanent
  say: The API server does not respond or runs with outdated files, or the directory of the manifests holds a further file.
  onNode:
    node: controlplane
    run: |
      curl -sk -m 5 -o /dev/null https://172.18.0.1:6443/livez && kubeloop-next-start kube-apiserver &&
        find /etc/kubernetes/manifests ! -type d ! -empty | wc -l
    equals: "4"
- name: The credentials of the control plane are unchanged
  say: A kubeconfig, a certificate or a key was changed or deleted.
  onNode: {node: controlplane, run: sha256sum -c /var/lib/misc/files.sha256}
  brokenBy: kubeloop ssh controlplane -- cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf
- name: Root's kubeconfig connects as before
  say: The kubeconfig of root on controlplane has other connection settings or credentials.
  onNode:
    node: controlplane
    run: |
      yq -o json . /root/.kube/config | jq -S 'del(.preferences, .contexts[].context.namespace)' |
        cmp -s - /var/lib/misc/kubeconfig.json
  brokenBy: kubeloop ssh controlplane -- cp /etc/kubernetes/super-admin.conf /root/.kube/config
- name: The permissions are unchanged
  say: A file or directory of the control plane has another mode or owner.
  onNode:
    node: controlplane
    run: |
      stat -c '%a %u %g %n' $(cut -d ' ' -f 4 /var/lib/misc/files.modes) | cmp -s - /var/lib/misc/files.modes &&
        ! find /var/log/pods -type f -perm -001 | grep . &&
        ! stat -L -c '%a %u %g' $(grep -ls kind /etc/kubernetes/manifests/*) | grep -vx '600 0 0'
  brokenBy: kubeloop ssh controlplane -- chmod 777 /etc/kubernetes
- name: The other manifests are unchanged
  say: The manifest of etcd, the scheduler or the controller manager was changed or moved.
  onNode: {node: controlplane, run: sha256sum -c /var/lib/misc/manifests.sha256}
  brokenBy: kubeloop ssh controlplane -- sed -i s/2381/2382/ /etc/kubernetes/manifests/etcd.yaml
- name: The nodes keep their other settings
  say: Another setting was changed on a node.
  # Backups often go to /etc/kubernetes or /opt.
  untouched: {filesOn: [controlplane, node-1], allow: [/etc/kubernetes, /opt, /etc/crictl.yaml]}
  brokenBy: kubeloop ssh controlplane -- 'echo KUBELET_EXTRA_ARGS=--fail-swap-on=false > /etc/default/kubelet'
- name: The worker keeps its credentials
  say: A kubeconfig, a certificate or another setting was changed on node-1.
  untouched: {filesOn: [node-1], allow: [/opt, /etc/crictl.yaml]}
  brokenBy: kubeloop ssh controlplane -- scp /etc/kubernetes/admin.conf node-1:/etc/kubernetes/kubelet.conf
- name: The worker gets no further kubeconfig
  say: node-1 has a new kubeconfig for root, or a copy of the administrator's.
  onNode:
    node: node-1
    run: |
      ! grep -s server: /root/.kube/config &&
        ! grep -rlsE 'name: kubernetes-(super-)?admin$' /root /home /opt /tmp /var/tmp | grep .
  brokenBy: kubeloop ssh controlplane -- scp /etc/kubernetes/admin.conf node-1:/tmp/admin.conf
