keepHealthy:
  # The script of node-2 takes it out of the cluster.
  except: [node/node-2]
checks:
- name: The node has joined
  say: The cluster has no Node node-2 that is Ready and takes pods.
  points: 3
  object: node/node-2
  shows: {STATUS: Ready}
  expr: self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule')
- name: It has its own identity
  say: The kubelet of node-2 does not authenticate as system:node:node-2.
  onNode: {node: node-2, run: kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami, matches: "system:node:node-2"}
- name: It is a worker
  say: node-2 has not joined, or runs a part of the control plane.
  onNode:
    node: node-2
    run: cd /etc/kubernetes && test -f kubelet.conf -a ! -f manifests/kube-apiserver.yaml -a ! -f manifests/etcd.yaml
- name: It survives a reboot
  say: The kubelet or the container runtime of node-2 would not start when the machine boots.
  onNode: {node: node-2, run: systemctl is-enabled kubelet && systemctl is-enabled containerd}
- name: All tokens expire
  say: There is a bootstrap token that never expires.
  onNode: {node: controlplane, run: "! kubeadm token list | grep -q forever"}
  brokenBy: kubeloop ssh controlplane -- kubeadm token create --ttl 0
