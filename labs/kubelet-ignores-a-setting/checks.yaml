keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The node is Ready
  say: node-1 is not Ready, or is cordoned or tainted.
  points: 2
  object: node/node-1
  shows: {STATUS: Ready}
  matches: {spec: {taints: null}}
- name: It allows {{pods}} pods
  say: node-1 does not report a capacity of exactly {{pods}} pods.
  points: 2
  object: node/node-1
  matches: {status: {allocatable: {pods: "{{pods}}"}}}
- name: It reserves memory for the system
  say: node-1 does not reserve {{reserved}}Mi of its memory.
  object: node/node-1
  # A kubelet may also hold back its threshold for evictions, 100Mi.
  expr: >-
    quantity(self.status.capacity.memory).sub(quantity(self.status.allocatable.memory)).asInteger() / 1048576
      in [{{reserved}}, {{reserved}} + 100]
- name: That memory is meant for the operating system
  say: The running kubelet of node-1 does not reserve {{reserved}}Mi for the operating system.
  onNode:
    node: controlplane
    run: |
      kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/node-1/proxy/configz |
        jq -r .kubeletconfig.systemReserved.memory |
        awk '{ print /Gi/ ? $1 * 1024 : /Mi/ ? $1 + 0 : /Ki/ ? $1 / 1024 : $1 / 1048576 }'
    equals: "{{reserved}}"
- name: The kubelet starts at boot
  say: The kubelet of node-1 would not start when the node boots, or would then have other settings.
  onNode:
    node: node-1
    # kubeloop-next-start does not compare all flags.
    run: |
      systemctl is-enabled kubelet | grep -x enabled && systemctl is-enabled containerd || exit 1
      kubeloop-next-start kubelet || exit 1
      others() { grep -oE -e '--[^ "'"']+" | grep -vE '^--(max-pods|system-reserved|config|config-dir)(=|$)' | sort -u; }
      running=$(tr '\0' ' ' < /proc/$(pidof -s kubelet)/cmdline)
      written=$({ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } | grep -v '^ *#')
      for flags in "$running" "$written"; do
        [ "$(echo "$flags" | others)" = "$(others < /var/lib/misc/kubelet.flags)" ] || exit 1
      done
- name: The kubelet keeps its other settings
  say: Another setting of a kubelet was added, changed or removed.
  onNode:
    node: controlplane
    # A kubelet that does not respond fails other checks.
    run: |
      settings() {
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/$1/proxy/configz |
          jq -c '.kubeletconfig | del(.systemReserved.memory, .maxPods) |
            with_entries(select(.value | IN((null, false, 0, "", {}, [])) | not))'
      }
      usual=$(settings controlplane)
      for node in node-1 node-2; do
        own=$(settings $node)
        [ -z "$own" ] || [ -z "$usual" ] || [ "$own" = "$usual" ] || exit 1
      done
  brokenBy: |
    kubeloop ssh node-1 -- 'sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The kubelet keeps its identity
  say: The kubelet of node-1 signs in as an administrator.
  onNode:
    node: node-1
    run: |
      ! kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=3s auth can-i '*' '*' -A
  brokenBy: >-
    kubeloop ssh controlplane -- cat /etc/kubernetes/admin.conf |
    kubeloop ssh node-1 -- 'cat > /etc/kubernetes/kubelet.conf'
- name: The other nodes keep their files
  say: A file on controlplane or node-2 was added, changed or deleted.
  untouched: {filesOn: [controlplane, node-2]}
  brokenBy: kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--max-pods={{pods}} > /etc/default/kubelet'
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
