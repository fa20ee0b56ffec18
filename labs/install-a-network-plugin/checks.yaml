keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # They fail soon after the start, for lack of a CNI plugin.
  except: [nodes, deployment/kube-system/coredns]
checks:
- name: A CNI plugin runs on every node
  say: The plugin has no ready pod on each of the three nodes, or would not start on a new node.
  points: 2
  objects: daemonsets
  namespace: "*"
  count: {$gte: 1}
  matches:
    spec:
      template:
        spec:
          $allowsNode:
            name: joins-later
            labels: {kubernetes.io/arch: arm64, beta.kubernetes.io/arch: arm64}
            taints:
            - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
            - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
    status: {numberReady: 3, updatedNumberScheduled: {$gte: 1}}
  expr: >-
    [self.spec.template.spec].all(pod, pod.hostNetwork &&
      pod.containers.exists(c, c.image == 'kubeloop.dev/network-plugin:v1.0' && !has(c.command) &&
        c.imagePullPolicy != 'Never' &&
        c.volumeMounts.exists(m, !m.?readOnly.orValue(false) && pod.volumes.exists(v, v.name == m.name &&
          v.?hostPath.?path.orValue('').matches('^/etc(/cni(/net.d)?)?/?$') &&
          m.mountPath.replace('/', '') == ('host' + v.hostPath.path + m.?subPath.orValue('')).replace('/', '') &&
          m.mountPath.matches('^/host/etc(/cni(/net.d)?)?/?$'))))) &&
    (self.status.updatedNumberScheduled == 3 || self.spec.updateStrategy.type == 'OnDelete')
# Nodes report only every 10 s, and so are still Ready when the lab starts; the file is gone at once.
- name: All nodes are ready
  say: At least one node has no network, is not ready, or is cordoned.
  points: 2
  onNode:
    node: controlplane
    run: |
      ls /etc/cni/net.d | grep -q conf || exit 1
      kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes | grep -c ' Ready '
    equals: "3"
- name: There is no second DaemonSet of the plugin
  say: The plugin is installed more than once.
  objects: daemonsets
  namespace: "*"
  matches: {spec: {template: {spec: {containers: [{image: {$regex: '^kubeloop\.dev/network-plugin'}}]}}}}
  count: {$lte: 1}
  brokenBy: "sed 's/^  name: .*/  name: second/' network-plugin.yaml | kubectl create -f -"
- name: The plugin has no other pods
  say: A pod of the plugin does not belong to a DaemonSet.
  objects: pods
  namespace: "*"
  expr: >-
    !has(self.metadata.deletionTimestamp) &&
    self.spec.containers.exists(c, c.image.startsWith('kubeloop.dev/network-plugin')) &&
    !self.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'DaemonSet')
  count: 0
  brokenBy: kubectl run trial --image=kubeloop.dev/network-plugin:v1.0
- name: Only the plugin has changed the files of the nodes
  say: On a node, a file other than that of the plugin was changed, added or deleted.
  untouched: {filesOn: [controlplane, node-1, node-2], allow: [/etc/cni/net.d/10-kubeloop.conflist]}
  brokenBy: kubeloop ssh node-1 -- 'echo {} > /etc/cni/net.d/99-own.conf'
- name: The plugin's file on controlplane is unchanged
  say: The CNI configuration of controlplane is not what the plugin writes.
  onNode:
    node: controlplane
    run: &unchanged |
      file=/etc/cni/net.d/10-kubeloop.conflist
      [ ! -e $file ] || jq -se '. == [{cniVersion: "1.0.0", name: "pod-network",
        plugins: [{type: "kubeloop"}, {type: "portmap", capabilities: {portMappings: true}}]}]' $file
  brokenBy: kubeloop ssh controlplane -- sed -i s/pod-network/own/ /etc/cni/net.d/10-kubeloop.conflist
- name: The plugin's file on node-1 is unchanged
  say: The CNI configuration of node-1 is not what the plugin writes.
  onNode: {node: node-1, run: *unchanged}
  brokenBy: kubeloop ssh node-1 -- sed -i s/pod-network/own/ /etc/cni/net.d/10-kubeloop.conflist
- name: The plugin's file on node-2 is unchanged
  say: The CNI configuration of node-2 is not what the plugin writes.
  onNode: {node: node-2, run: *unchanged}
  brokenBy: kubeloop ssh node-2 -- sed -i s/pod-network/own/ /etc/cni/net.d/10-kubeloop.conflist
- name: The control plane keeps its taint
  say: The node controlplane has lost its taint, at least for a moment.
  history:
    always:
      object: node/controlplane
      matches: {spec: {taints: {$any: {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}}}}
  brokenBy: kubectl taint node controlplane node-role.kubernetes.io/control-plane-
- name: The nodes have no further taints
  say: A node has a taint that Kubernetes did not give it.
  objects: nodes
  expr: >-
    objects.all(node, node.spec.?taints.orValue([]).all(taint,
      taint.key.matches('^node.kubernetes.io/(not-ready|unreachable|unschedulable)$') ||
      [node.metadata.name, taint.key, taint.effect] ==
        ['controlplane', 'node-role.kubernetes.io/control-plane', 'NoSchedule']))
  brokenBy: kubectl taint node node-1 network=new:NoSchedule
- name: The nodes keep their labels
  say: A node has lost one of its labels.
  compare:
    with: {nodes: {objects: nodes}, before: {objects: nodes, atStart: true}}
    expr: >-
      before.all(old, nodes.exists(node, old.metadata.labels.all(key, value, node.metadata.labels[key] == value)))
  brokenBy: kubectl label node controlplane node-role.kubernetes.io/control-plane-
- name: CoreDNS is unchanged
  say: The Deployment coredns was changed or deleted.
  untouched: {object: deployment/kube-system/coredns}
  brokenBy: kubectl -n kube-system delete deployment coredns
- name: kube-proxy is unchanged
  say: The DaemonSet kube-proxy was changed or deleted.
  untouched: {object: daemonset/kube-system/kube-proxy}
  brokenBy: kubectl -n kube-system delete daemonset kube-proxy
