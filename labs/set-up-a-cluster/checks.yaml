keepHealthy: false    # there is no cluster at the start
checks:
- name: The first machine is prepared
  say: controlplane does not forward IPv4 packets, or after a reboot would lack that, its runtime or its kubelet.
  onNode:
    node: controlplane
    # Unless a service or its script sets it, this loads the settings as a boot does, and then puts all of them back.
    run: |
      forwards() { [ "$(sysctl -n net.ipv4.ip_forward)" = 1 ]; }
      forwards && [ "$(systemctl is-enabled containerd kubelet | grep -cx enabled)" = 2 ] || exit 1
      units=$(systemctl list-unit-files --no-legend --state enabled | cut -d ' ' -f 1)
      commands=$(systemctl cat $units | grep ^ExecStart | grep -v '^[^ ]*echo ')    # systemd does not redirect
      commands=$(echo "$commands" | while IFS='= ' read -r key program rest; do
        [ -f "$program" ] && [ ! -x "$program" ] || echo "$program $rest"
      done)
      scripts=$(echo "$commands" | grep -oE '/[^ ";]+' | grep -vE '^/(tmp|run|dev)/')
      [ -x /etc/rc.local ] && head -n 1 /etc/rc.local | grep -q '^#!' && scripts="$scripts /etc/rc.local"
      { echo "$commands"; grep -hsI . /dev/null $scripts; } |
        grep -E '^[^#]*((ip_forward|ipv4.conf.all.forwarding) *= *1|1.? *[>|].*/(ip_forward|ipv4/conf/all/forwarding))' && exit 0
      grep -qs forward /etc/sysctl.conf /{etc,usr/lib,usr/local/lib}/sysctl.d/*.conf || exit 1
      saved=$(mktemp); sysctl -a > $saved; trap 'sysctl -q -p $saved; rm $saved' EXIT
      same=net.ipv4.conf.all.forwarding    # another name of the same switch
      sysctl -q -w net.ipv4.ip_forward=0; sysctl -q -w $same=0
      sysctl -q --system
      forwards || [ "$(sysctl -n $same)" = 1 ]
- name: The second machine is prepared
  say: After a reboot, node-1 would lack its runtime or its entry for / in fstab, or have swap that stops its kubelet.
  onNode:
    node: node-1
    # Swap may stay in /etc/fstab if a service turns it off at boot, its unit is masked, or the kubelet tolerates it.
    run: |
      awk '$1 !~ /^#/ && $2 == "/"' /etc/fstab | grep . || exit 1
      [ "$(systemctl is-enabled containerd kubelet | grep -cx enabled)" = 2 ] || exit 1
      units=$(systemctl list-unit-files --no-legend --state enabled | cut -d ' ' -f 1)
      commands=$(systemctl cat $units | grep ^ExecStart | grep -v '^[^ ]*echo ')    # systemd does not redirect
      commands=$(echo "$commands" | while IFS='= ' read -r key program rest; do
        [ -f "$program" ] && [ ! -x "$program" ] || echo "$program $rest"
      done)
      scripts=$(echo "$commands" | grep -oE '/[^ ";]+' | grep -vE '^/(tmp|run|dev)/')
      [ -x /etc/rc.local ] && head -n 1 /etc/rc.local | grep -q '^#!' && scripts="$scripts /etc/rc.local"
      { echo "$commands"; grep -hsI . /dev/null $scripts; } | grep '^[^#]*swapoff' && exit 0
      for unit in swap.target swap.img.swap; do [ "$(readlink /etc/systemd/system/$unit)" = /dev/null ] && exit 0; done
      ssh controlplane kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s \
        get --raw /api/v1/nodes/node-1/proxy/configz | grep -E '"failSwapOn": *false' && kubeloop-next-start kubelet && exit 0
      for file in $(awk '$1 !~ /^#/ && $3 == "swap" && $4 !~ /noauto/ {print $1}' /etc/fstab); do
        [ ! -e $file ] || exit 1
      done
- name: The pods have their range
  say: root's kubectl on controlplane does not act as the administrator, now or after a reboot, or the pod range is not {{pods}}.0.0/16.
  points: 2
  onNode:
    node: controlplane
    # KUBECONFIG may be set for root's shell. A startup file may return early unless PS1 is set.
    # A reboot clears /tmp, /run and /dev/shm.
    run: |
      if [ -f /etc/environment ]; then set -a; . /etc/environment; set +a; fi
      PS1='# '
      own="$HOME/.profile $HOME/.bashrc"    # a login reads only the first profile that exists
      for file in ~/.bash_{login,profile}; do if [ -f "$file" ]; then own=$file; fi; done
      for file in /etc/profile /etc/profile.d/*.sh /etc/bash.bashrc $own; do
        if [ -f "$file" ]; then . "$file"; fi
      done > /dev/null 2>&1
      unset -f kubectl
      cd /    # a relative path would work only in the home directory
      case $(readlink -f "${KUBECONFIG:-$HOME/.kube/config}") in /tmp/* | /run/* | /dev/shm/*) exit 1 ;; esac
      grep -q 'cluster-cidr={{pods}}\.[0-9.]*/16' /etc/kubernetes/manifests/kube-controller-manager.yaml &&
        kubectl auth can-i '*' '*' -A > /dev/null 2>&1 && kubectl get node controlplane -o jsonpath={.spec.podCIDR}
    matches: "^{{pods}}\\."
- name: The control-plane node is Ready
  say: There is no control-plane node that is Ready.
  object: node/controlplane
  shows: {STATUS: Ready, ROLES: control-plane}
- name: The cluster's network runs
  say: The CNI plugin or kube-proxy does not run on both nodes, or CoreDNS has no ready pod.
  compare:
    with:
      plugin: {object: daemonset/kube-system/network-plugin}
      proxy: {object: daemonset/kube-system/kube-proxy}
      dns: {object: deployment/kube-system/coredns}
    expr: plugin.status.numberReady == 2 && proxy.status.numberReady == 2 && dns.status.readyReplicas > 0
- name: The worker is Ready
  say: There is no Node node-1 that is Ready, is only a worker, and takes pods.
  points: 2
  object: node/node-1
  shows: {STATUS: Ready}
  expr: >-
    !('node-role.kubernetes.io/control-plane' in self.metadata.labels) &&
    self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule')
- name: The components survive a restart
  say: A kubelet or a component of the control plane does not run, or would not restart with the same settings.
  onNode:
    node: controlplane
    run: |
      kubeloop-next-start kubelet etcd kube-apiserver kube-controller-manager kube-scheduler &&
        ssh node-1 'systemctl is-active containerd && kubeloop-next-start kubelet'
- name: Services have a range of their own
  say: There is no cluster, or the range of its Services overlaps that of its pods.
  object: servicecidr/kubernetes
  expr: >-
    [cidr('{{pods}}.0.0/16')].all(pods,
      self.spec.cidrs.all(range, !pods.containsCIDR(range) && !cidr(range).containsCIDR(pods)))
- name: The credentials are protected
  say: >-
    A kubelet does not sign in as its node, other users can read a key or kubeconfig, or the worker has a signing key.
  onNode:
    node: controlplane
    run: |
      own='kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=10s auth whoami | grep system:node:'
      keys='-type f -perm -004 -exec grep -lE "client-key-data|PRIVATE KEY" {} +'
      closed='-type d ! -perm -001 -prune'    # other users cannot enter such a directory
      all='find / -path /proc -prune -o -path /sys -prune -o -path /usr/bin -prune -o -path "/var/*/pods" -prune -o'
      open="{ find /etc/kubernetes /tmp /opt $keys; $all $closed -o $keys; }"
      for node in controlplane node-1; do ssh $node "$own$node && ! $open | grep ." || exit 1; done
      parts=$(for key in /etc/kubernetes/pki/{*ca,etcd/ca,sa}.key; do sed -n '2s/^/-e /p' $key; done | tr '\n' ' ')
      ! ssh node-1 "$all -type f -exec grep -lF $parts {} +; $all -type f -exec zcat {} ';' | grep -aF $parts" | grep .
