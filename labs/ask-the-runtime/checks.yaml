keepHealthy: {afterRestart: true}
checks:
- name: The node is Ready
  say: node-2 is not Ready, or accepts no new pods.
  points: 2
  object: node/node-2
  shows: {STATUS: Ready}
  matches: {spec: {taints: null}}
- name: It survives a reboot
  say: node-2 would not become Ready by itself after a reboot.
  onNode:
    node: node-2
    # A boot empties /run, so a link there is no fix. The last setting wins: the file, its drop-ins, and then the flags.
    run: |
      systemctl is-enabled kubelet | grep -qx enabled || exit 1
      systemctl is-enabled containerd | grep -qx enabled ||
        systemctl cat kubelet | grep -qE '^(Wants|Requires|BindsTo)=.*containerd' || exit 1
      flags=$({ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } | grep -v '^ *#')
      flag() { echo "$flags" | grep -oE -e "--$1[= ][^ \"']+" | tail -n 1 | sed "s/^--$1.//"; }
      [ -s "$(flag kubeconfig)" ] || exit 1
      # A flag that the running kubelet has not seen may stop the next one.
      for name in $(echo "$flags" | grep -oE -e '--[a-z][a-z-]*' | grep -vx -e --container-runtime-endpoint); do
        pgrep -a kubelet | grep -qE -e "$name([= ]|$)" || exit 1
      done
      socket=$(flag container-runtime-endpoint)
      if [ -z "$socket" ]; then
        socket=$(cat "$(flag config)" "$(flag config-dir)"/*.conf | grep '^[^#]*containerRuntimeEndpoint' | tail -n 1)
      fi
      # Without a value, the kubelet takes containerd's socket.
      echo "${socket%%#*}" | tr -d "\"', " |
        grep -E '(^|Endpoint:)((unix:(//)?)?(/var)?/run/containerd/containerd.sock)?$'
- name: You found the container ID
  say: /root/container.txt on node-2 does not hold the ID of the container worker.
  onNode:
    node: node-2
    run: |
      id=$(tr -d ' \t\r\n"' < /root/container.txt | sed 's|^containerd://||')
      [ ${#id} -ge 12 ] && crictl ps -a -q --name worker | grep -q "^$id"
- name: You found the CNI plugin
  say: /root/plugin.txt on node-2 does not name the plugin that is called first.
  onNode: {node: node-2, run: cat /root/plugin.txt, matches: '^"?(/opt/cni/bin/)?{{plugin}}"?$'}
- name: The pod was kept
  say: The pod orders was deleted.
  history: {kept: "pod/{{ns}}/orders"}
  brokenBy: kubectl -n {{ns}} delete pod orders
- name: The other configuration was kept
  say: A configuration file of node-2 was added, changed or removed that is not for the kubelet, crictl or systemd.
  untouched:
    filesOn: [node-2]
    allow: [/var/lib/kubelet, /etc/kubernetes, /etc/default/kubelet, /etc/crictl.yaml, /etc/systemd, /usr/lib/systemd]
  brokenBy: kubeloop ssh node-2 -- rm /etc/cni/net.d/05-site.conflist
- name: The kubelet keeps its other settings
  say: A setting that was not broken has changed in the kubelet's configuration file on node-2.
  onNode:
    node: node-2
    run: |
      { yq -o json . /var/lib/kubelet/config.yaml; cat /var/lib/misc/kubelet.json; } |
        jq -se 'map(del(.containerRuntimeEndpoint)) | .[0] == .[1]'
  brokenBy: kubeloop ssh node-2 -- sed -i /clusterDomain/d /var/lib/kubelet/config.yaml
