keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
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
    # A boot empties /run, so a link there is a fix only if systemd creates it again.
    run: |
      systemctl is-enabled kubelet | grep -qx enabled || exit 1
      systemctl is-enabled containerd | grep -qx enabled ||
        ls /etc/systemd/system/kubelet.service.{wants,requires,upholds} | grep -qx containerd.service ||
        systemctl cat kubelet | awk '/^\[/ {section = $1} section == "[Unit]"' |
        grep -qE '^(Wants|Requires|BindsTo|Upholds)=.*containerd[.]service' || exit 1
      socket=$(pgrep -a kubelet | sed -nE 's/.* --container-runtime-endpoint[= ]([^ ]+).*/\1/p' | grep . ||
        yq .containerRuntimeEndpoint /var/lib/kubelet/config.yaml)
      if [ -L "${socket#unix://}" ] && echo "$socket" | grep -qE '/(run|tmp)/'; then
        { systemctl cat kubelet containerd; cat /etc/tmpfiles.d/*.conf; } |
          grep -E "^(ExecStart.*ln |L[+ ]).*/${socket##*/}" || exit 1
      fi
      kubeloop-next-start kubelet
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
    allow: [/var/lib/kubelet, /etc/kubernetes, /etc/default/kubelet, /etc/crictl.yaml, /etc/systemd, /usr/lib/systemd,
      /etc/tmpfiles.d]
  brokenBy: kubeloop ssh node-2 -- rm /etc/cni/net.d/05-site.conflist
- name: containerd keeps its command line
  say: The unit of containerd starts it with other options.
  onNode:
    node: node-2
    run: systemctl cat containerd | grep '^ *ExecStart *=' | tail -n 1
    matches: '= *(/usr/bin/)?containerd$'
  brokenBy: >-
    kubeloop ssh node-2 -- 'sed -i "/^ExecStart=/s/$/ --log-level=debug/" /usr/lib/systemd/system/containerd.service'
- name: The kubelet keeps its other settings
  say: A setting that was not broken has changed in the kubelet's configuration file on node-2.
  onNode:
    node: node-2
    run: |
      { yq -o json . /var/lib/kubelet/config.yaml; cat /var/lib/misc/kubelet.json; } |
        jq -se 'map(del(.containerRuntimeEndpoint)) | .[0] == .[1]'
  brokenBy: kubeloop ssh node-2 -- sed -i /clusterDomain/d /var/lib/kubelet/config.yaml
- name: New pods keep their DNS settings
  say: A flag of the kubelet on node-2 gives new pods another DNS server or cluster domain.
  onNode:
    node: node-2
    run: |
      ! pgrep -a kubelet | grep -oE -e '--cluster-(dns|domain)[= ][^ ]*' |
        grep -vE 'dns.10.96.0.10$|domain.cluster.local$'
  brokenBy: |
    kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--cluster-domain=other > /etc/default/kubelet
      systemctl restart kubelet'
- name: The runtime stays closed to other users
  say: Every user of node-2 can write to the socket of containerd.
  onNode: {node: node-2, run: "! stat -c %a /run/containerd/containerd.sock | grep '[2367]$'"}
  brokenBy: kubeloop ssh node-2 -- chmod 666 /run/containerd/containerd.sock
