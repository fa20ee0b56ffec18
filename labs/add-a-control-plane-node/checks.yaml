keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of node-2 takes it out of the cluster.
  except: [node/node-2]
checks:
- name: The node has joined the control plane
  say: The cluster has no control-plane node node-2 that is Ready.
  points: 2
  object: node/node-2
  shows: {STATUS: Ready}
  matches: {metadata: {labels: {node-role.kubernetes.io/control-plane: {$exists: true}}}}
- name: Its kubelet runs
  say: The kubelet of node-2 is stopped, or has not joined the cluster.
  onNode: {node: node-2, run: test -s /etc/kubernetes/kubelet.conf && systemctl is-active kubelet}
- name: It runs an API server
  say: No API server is ready on node-2.
  object: pod/kube-system/kube-apiserver-node-2
  condition: Ready
- name: It runs a scheduler
  say: No scheduler is ready on node-2.
  object: pod/kube-system/kube-scheduler-node-2
  condition: Ready
- name: It runs a controller manager
  say: No controller manager is ready on node-2.
  object: pod/kube-system/kube-controller-manager-node-2
  condition: Ready
- name: It runs an etcd member
  say: No etcd member is ready on node-2.
  object: pod/kube-system/etcd-node-2
  condition: Ready
- name: The member belongs to the cluster's etcd
  say: The etcd of controlplane does not have node-2 as a member.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki/etcd
      etcdctl --cacert ca.crt --cert server.crt --key server.key member list | grep ', started, node-2,'
- name: It has the cluster's shared keys
  say: node-2 lacks one of the CAs or the keys for ServiceAccount tokens, which all control-plane nodes must share.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki
      for file in sa.key sa.pub ca.crt front-proxy-ca.crt etcd/ca.crt; do
        ssh node-2 cat $PWD/$file | cmp - $file || exit 1
      done
- name: The worker does not have the CA's key
  say: node-1 has a copy of the CA's private key.
  onNode:
    node: controlplane
    run: |
      part=$(sed -n 2p /etc/kubernetes/pki/ca.key)
      files='find / ( -path /proc -o -path /sys -o -path /usr/bin -o -path /var/log/pods ) -prune -o -type f'
      ! ssh node-1 "files='$files'
        \$files -exec grep -lsF -e '$part' {} +
        for file in \$(\$files -exec grep -lsE '^(LS0tLS1CRUdJT|H4sI)' {} +); do    # PEM or gzip in Base64
          base64 -d \$file; base64 -d \$file | zcat
        done 2> /dev/null | grep -aF -e '$part'
        \$files -exec zcat {} ';' 2> /dev/null | grep -aF -e '$part'" | grep -q .
  brokenBy: kubeloop ssh controlplane -- cat /etc/kubernetes/pki/ca.key | kubeloop ssh node-1 -- 'cat > /ca.key'
- name: Copies of the CA's key are private
  say: Every user of controlplane or node-2 can read a copy of the CA's private key, or an archive that contains it.
  onNode:
    node: controlplane
    run: |
      part=$(sed -n 2p /etc/kubernetes/pki/ca.key)
      [ -n "$part" ] || exit 0
      files='find /etc/kubernetes /home /opt /srv /tmp /var/tmp -type d ! -perm -001 -prune -o -type f -perm -004'
      ! for node in controlplane node-2; do
        ssh $node "$files -exec grep -lsF -e '$part' {} +; $files -exec zcat {} ';' | grep -aF -e '$part'"
      done 2> /dev/null | grep -q .
  brokenBy: kubeloop ssh node-2 -- install -m 644 /etc/kubernetes/pki/ca.key /tmp/ca.key
- name: node-2 survives a reboot
  say: The kubelet, containerd or a control plane component of node-2 would not start after a reboot.
  onNode:
    node: node-2
    run: |
      for unit in kubelet containerd; do systemctl is-enabled $unit | grep -x enabled || exit 1; done
      kubeloop-next-start; test $? != 2
  brokenBy: kubeloop ssh node-2 -- systemctl disable kubelet
- name: The first control-plane node keeps its keys
  say: controlplane has lost the key of a CA, or the administrator's kubeconfig.
  onNode: {node: controlplane, run: cd /etc/kubernetes && ls admin.conf pki/ca.key pki/front-proxy-ca.key pki/etcd/ca.key}
  brokenBy: kubeloop ssh controlplane -- rm /etc/kubernetes/pki/etcd/ca.key
