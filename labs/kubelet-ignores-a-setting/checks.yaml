keepHealthy: true
checks:
- name: The node is Ready
  say: node-1 is not Ready.
  points: 2
  object: node/node-1
  condition: Ready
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
  say: The running kubelet of node-1 reserves no memory for the operating system.
  onNode:
    node: controlplane
    run: kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw /api/v1/nodes/node-1/proxy/configz
    matches: '"systemReserved": *[{][^}]*"memory": *"[1-9]'
- name: The kubelet starts at boot
  say: The kubelet of node-1 would not start when the node boots, or would then have another pod limit.
  onNode:
    node: node-1
    # A check cannot reboot the node, so it puts together the command line of the next start.
    run: |
      systemctl is-enabled kubelet || exit 1
      setting() { systemctl cat kubelet | sed -n "s/^$1=-\?//p"; }
      files=/dev/null
      for file in $(setting EnvironmentFile | sed 's/^$/reset/'); do
        if [ $file = reset ]; then files=/dev/null; else files="$files $file"; fi
      done
      limit=$(for word in $(setting ExecStart | tail -n 1); do
        case $word in
          '$'*) grep -hs "^$(echo $word | tr -d '${}')=" $files | tail -n 1 ;;
          *) echo "$word" ;;
        esac
      done | tr '\n' ' ' | grep -oE -e '--max-pods[= ]+[0-9]+' | tail -n 1 | tr -cd 0-9)
      # A drop-in's own variable may come later on that line, and override a flag that the running kubelet has too.
      [ -z "$limit" ] || [ "$limit" = {{pods}} ] ||
        tr '\0' ' ' < /proc/$(pidof -s kubelet)/cmdline | grep -qE -e "--max-pods[= ]$limit "
- name: The Node was kept
  say: The Node node-1 was deleted.
  history: {kept: node/node-1}
  brokenBy: kubectl delete node node-1
