keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of node-2 takes it out of the cluster.
  except: [node/node-2]
checks:
- name: The node has joined
  say: The cluster has no worker node-2 that is Ready and takes pods.
  points: 3
  object: node/node-2
  shows: {STATUS: Ready}
  expr: >-
    self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule') &&
    !('node-role.kubernetes.io/control-plane' in self.metadata.labels)
- name: It has its own identity
  say: The kubelet of node-2 does not authenticate as system:node:node-2.
  onNode:
    node: node-2
    run: |
      file=$(pgrep -a kubelet | sed -nE 's/.* --kubeconfig[= ]([^ ]+).*/\1/p')
      kubectl --kubeconfig "${file:-/etc/kubernetes/kubelet.conf}" auth whoami
    matches: "system:node:node-2"
- name: It is a worker
  say: node-2 has not joined, runs a part of the control plane, or has one of its signing keys.
  onNode:
    node: node-2
    run: |
      cd /etc/kubernetes && test -f kubelet.conf && ! ls manifests | grep -E '^(kube-|etcd)' &&
        ! find /etc /root /home /tmp /opt -name '*ca.key' -o -name sa.key | grep .
- name: It survives a reboot
  say: The kubelet or the container runtime of node-2 does not run, or would not start the same way when the machine boots.
  onNode:
    node: node-2
    run: |
      for unit in kubelet containerd; do systemctl is-enabled $unit | grep -x enabled && systemctl is-active $unit || exit 1; done
      kubeloop-next-start kubelet && { systemctl cat kubelet; cat /etc/default/kubelet; } | grep -e '^[^#]*--kubeconfig'
- name: All tokens expire
  say: There is a bootstrap token that never expires.
  objects: secrets
  namespace: kube-system
  matches: {type: bootstrap.kubernetes.io/token}
  expr: self.?data.?expiration.orValue('') == ''
  count: 0
  brokenBy: kubeloop ssh controlplane -- kubeadm token create --ttl 0
