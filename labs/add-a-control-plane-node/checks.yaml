keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of node-2 takes it out of the cluster.
  except: [node/node-2]
checks:
- name: The node has joined the control plane
  say: The cluster has no control-plane node node-2 that is Ready and keeps ordinary pods away.
  points: 2
  object: node/node-2
  shows: {STATUS: Ready}
  matches: {metadata: {labels: {node-role.kubernetes.io/control-plane: {$exists: true}}}}
  expr: self.spec.taints.exists(t, t.key == 'node-role.kubernetes.io/control-plane' && t.effect == 'NoSchedule')
- name: Its kubelet runs
  say: The kubelet or containerd of node-2 is stopped, or the kubelet has not joined with its own identity.
  onNode:
    node: node-2
    run: |
      systemctl is-active kubelet && systemctl is-active containerd &&
        kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami | grep system:node:node-2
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
  say: The etcd of controlplane does not have node-2 as its only other member.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki/etcd
      members=$(etcdctl --cacert ca.crt --cert server.crt --key server.key member list)
      echo "$members" | grep ', started, node-2,' && [ "$(echo "$members" | wc -l)" = 2 ]
- name: It has the cluster's shared keys
  say: node-2 lacks one of the CAs or the keys for ServiceAccount tokens, which all control-plane nodes must share.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki
      for file in sa.key sa.pub ca.crt ca.key front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key; do
        ssh node-2 cat $PWD/$file | cmp - $file || exit 1
      done
- name: Only root on the control plane has the keys
  say: A private key from /etc/kubernetes/pki has a copy on node-1, or one that a user other than root can read.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki
      parts=$(for key in *.key etcd/*.key; do sed -n '3s/^/-e /p' $key; done | tr '\n' ' ')
      [ -n "$parts" ] || exit 0
      copies() {
        ssh $1 "files='find / ( -path /proc -o -path /sys -o -path /usr/bin -o -path /var/log/pods ) -prune -o $2'
          \$files -exec grep -lsF $parts {} +
          for file in \$(\$files -exec grep -lsE '^(LS0tLS1CRUdJT|H4sI)' {} +); do    # PEM or gzip in Base64
            base64 -d \$file; base64 -d \$file | zcat
          done | grep -aF $parts
          \$files -exec zcat {} ';' | grep -aF $parts" 2> /dev/null | grep -q .
      }
      exposed='-type d -user root ! -perm -001 -prune -o -type f ( -perm -004 -o ! -user root )'
      ! copies node-1 '-type f' && ! copies controlplane "$exposed" && ! copies node-2 "$exposed"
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
- name: All tokens expire
  say: There is a bootstrap token that never expires.
  objects: secrets
  namespace: kube-system
  matches: {type: bootstrap.kubernetes.io/token}
  expr: self.?data.?expiration.orValue('') == ''
  count: 0
  brokenBy: kubeloop ssh controlplane -- kubeadm token create --ttl 0
- name: The kubelet has the cluster's settings
  say: The kubelet of node-2 differs from that of node-1 in its settings for DNS, certificates or static pods.
  onNode:
    node: node-2
    run: |
      file=/var/lib/kubelet/config.yaml
      test -f $file || exit 0    # before the join
      { yq -o json . $file; ssh node-1 yq -o json . $file; } |
        jq -se 'map([.clusterDNS, .clusterDomain, .rotateCertificates, .staticPodPath]) | .[0] == .[1]'
  brokenBy: kubeloop ssh node-2 -- sed -i /clusterDomain/d /var/lib/kubelet/config.yaml
