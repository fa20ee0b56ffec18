keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The upgrade cordons the node and rewrites the ConfigMap. Other checks cover both.
  except: [node/controlplane, configmap/kube-system/kubeadm-config]
checks:
- name: The components are upgraded
  say: Not all of API server, controller manager and scheduler run v{{version}}, or an old manifest is left.
  points: 3
  onNode:
    node: controlplane
    run: |
      grep -qs 'image: .*:v1[.]35[.]0' /etc/kubernetes/manifests/* && exit 1
      kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get pods -l tier=control-plane \
        --field-selector status.phase=Running -o 'jsonpath={.items[*].spec.containers[0].image}' |
        tr ' ' '\n' | grep -c ':v{{version}}$'
    equals: "3"
- name: kubeadm knows the new version
  say: kubeadm has not recorded v{{version}} as the version of the cluster, or has lost another setting.
  compare:
    with:
      now: {object: configmap/kube-system/kubeadm-config}
      before: {object: configmap/kube-system/kubeadm-config, atStart: true}
    expr: >-
      sets.contains(now.data.ClusterConfiguration.split('\n'),
        before.data.ClusterConfiguration.replace('v1.35.0', 'v{{version}}').split('\n'))
- name: kubeadm has done the upgrade
  say: kubeadm has not upgraded the control plane, or its backups are gone.
  onNode:
    node: controlplane
    run: |
      for name in apiserver controller-manager scheduler; do
        grep -q ':v1[.]35[.]0' /etc/kubernetes/tmp/kubeadm-backup-manifests-*/kube-$name.yaml || exit 1
      done
- name: The add-ons are upgraded
  say: kube-proxy is not at v{{version}}.
  object: daemonset/kube-system/kube-proxy
  matches: {spec: {template: {spec: {containers: [{image: "registry.k8s.io/kube-proxy:v{{version}}"}]}}}}
  expr: self.status.observedGeneration == self.metadata.generation && self.status.updatedNumberScheduled == 2
- name: The node is back with the new kubelet
  say: The node controlplane does not report v{{version}}, is not Ready, or is cordoned.
  points: 2
  object: node/controlplane
  shows: {STATUS: Ready, VERSION: "v{{version}}"}
- name: The packages are upgraded and on hold
  say: Not all of kubeadm, kubelet and kubectl are at {{version}} and on hold, or a copy comes first in PATH.
  onNode:
    node: controlplane
    run: |
      for name in kubeadm kubectl; do [ "$(readlink -f "$(which $name)")" = /usr/bin/$name ] || exit 1; done
      dpkg -l kubeadm kubelet kubectl | grep -c '^hi .* {{version}}-'
    equals: "3"
- name: CoreDNS keeps its replicas
  say: The Deployment coredns was scaled down or deleted.
  object: deployment/kube-system/coredns
  matches: {spec: {replicas: {$gte: 2}}}
  brokenBy: kubectl -n kube-system scale deployment coredns --replicas=1
- name: No backup copy can be loaded
  say: The kubelet of controlplane finds an extra file among its manifests.
  onNode: {node: controlplane, run: '[ "$(ls -p /etc/kubernetes/manifests | grep -vc /)" -le 4 ]'}
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak'
- name: The worker was left alone
  say: A Kubernetes package of node-1 was changed or is no longer on hold, or kubeadm has upgraded that node.
  onNode:
    node: node-1
    run: |
      test ! -e /etc/kubernetes/tmp/kubeadm-kubelet-config &&
        dpkg -l kubeadm kubelet kubectl | grep -c '^hi .* 1\.35\.0-'
    equals: "3"
  brokenBy: kubeloop ssh node-1 -- apt-get install -y --allow-change-held-packages kubelet
- name: The worker's Node is unchanged
  say: The Node node-1 was deleted, or has other labels or taints.
  untouched: {object: node/node-1}
  brokenBy: kubectl taint node node-1 upgrade=pending:NoSchedule
- name: The worker was never cordoned or upgraded
  say: At least for a while, node-1 was cordoned, or its kubelet did not report v1.35.0.
  history:
    always: {object: node/node-1, matches: {spec: {unschedulable: null}, status: {nodeInfo: {kubeletVersion: v1.35.0}}}}
  brokenBy: kubectl cordon node-1 && kubectl uncordon node-1
- name: The services of controlplane run, also after a reboot
  say: The kubelet of controlplane is stopped, or it, containerd or a component would not start after a reboot.
  onNode:
    node: controlplane
    run: |
      systemctl is-active kubelet && systemctl is-active containerd || exit 1
      systemctl is-enabled kubelet && systemctl is-enabled containerd || exit 1
      kubeloop-next-start; test $? != 2
  brokenBy: kubeloop ssh controlplane -- systemctl disable kubelet
- name: The worker's files are unchanged
  say: On node-1, a file was changed, added or deleted.
  untouched: {filesOn: [node-1]}
  brokenBy: kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--max-pods=50 > /etc/default/kubelet'
- name: The node controlplane has its labels and taints
  say: The node controlplane has other labels or taints than before.
  compare:
    with:
      now: {object: node/controlplane}
      before: {object: node/controlplane, atStart: true}
    expr: >-
      now.metadata.labels == before.metadata.labels && sets.equivalent(before.spec.?taints.orValue([]),
        now.spec.?taints.orValue([]).filter(t, !t.key.startsWith('node.kubernetes.io/')))
  brokenBy: kubectl taint node controlplane upgrade=running:NoSchedule
- name: The kubelet has the cluster's settings
  say: The kubelet of controlplane differs from that of node-1 in its settings for DNS, certificates or static pods.
  onNode:
    node: controlplane
    run: |
      file=/var/lib/kubelet/config.yaml
      { yq -o json . $file; ssh node-1 yq -o json . $file; } |
        jq -se 'map([.clusterDNS, .clusterDomain, .rotateCertificates, .staticPodPath]) | .[0] == .[1]'
  brokenBy: kubeloop ssh controlplane -- sed -i /clusterDomain/d /var/lib/kubelet/config.yaml
