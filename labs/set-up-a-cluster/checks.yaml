keepHealthy: false    # there is no cluster at the start
checks:
- name: The first machine is prepared
  say: >-
    Now or after a reboot, controlplane lacks IPv4 forwarding, its runtime, its kubelet or its entry for / in fstab, or
    has swap that stops its kubelet.
  onNode:
    node: controlplane
    # This loads sysctl settings and swap as a boot does, runs the services and rc.local, and puts everything back.
    # A script is only searched if it is not simulated, or if its effects, such as a restart, cannot be undone.
    run: &prepared |
      [ "$(sysctl -n net.ipv4.ip_forward)" = 1 ] && awk '$1 !~ /^#/ && $2 == "/"' /etc/fstab | grep . || exit 1
      [ "$(systemctl is-enabled containerd kubelet | grep -cx enabled)" = 2 ] || exit 1
      units=$(systemctl list-unit-files --no-legend --state enabled | cut -d ' ' -f 1)
      commands=$(systemctl cat $units | sed -nE 's/^ExecStart(Pre|Post)? *= *[-+!]*//p'
        head -n 1 /etc/rc.local | grep -q '^#!' && echo /etc/rc.local)
      names() { awk 'NR > 1 {print $1}'; }
      saved=$(mktemp) swaps=$(swapon -s | names) modules=$(lsmod | names); sysctl -a > $saved
      switches='net.ipv4.ip_forward net.ipv4.conf.all.forwarding'    # two names of the same switch
      [ $(hostname) = node-1 ] || for switch in $switches; do sysctl -q -w $switch=0; done    # node-1 boots with it
      sysctl -q --system
      readlink /etc/systemd/system/{swap.target,swap.img.swap} | grep -x /dev/null || swapon -a
      echo "$commands" | grep -vE '^$|^(\S*sh )?/(tmp|run|dev)/' | while read -r program rest; do
        [ -f "$program" ] && [ ! -x "$program" ] && continue
        scripts=$(grep -lsI . /dev/null $(echo "$program $rest" | grep -oE "/[^ '\";]+" |
          grep -vE '^/(tmp|run|dev|proc)/'))
        text=$({ echo "$program $rest"; grep -h . /dev/null $scripts; } | sed -E 's/(^|\s)#.*//')
        if echo "$text" | tr -d "'\"" | sed -E 's,(>+|[|] *tee) *(/proc/sys/|/dev/null|&[12]), ,g' | tr ';&|' '\n\n\n' |
          sed -E 's,^\s*((if|then|else|!|sudo|(\S*/)?(ba)?sh|-[a-z]+)( +|$))*,,; s, +$,,' |
          grep . | grep -vxF "$scripts" |
          grep -vE '^(\S*bin/)?(sysctl|swapon|swapoff|modprobe|echo|set|exit|true|false|test|\[|fi)( [^>$`(]*)?$' ||
          echo "$program $rest" |
          xargs timeout 5 2>&1 | grep 'not simulated'    # like systemd, xargs knows quotes, but does not redirect
        then
          echo "$text" | grep swapoff && swapoff -a
          echo "$text" | grep -E '(ip_forward|ipv4.conf.all.forwarding) *= *1|1.? *[>|].*/ipv4/.*forward' &&
            sysctl -q -w net.ipv4.ip_forward=1
        fi
      done
      forwards=$(sysctl -n $switches | grep 1) left=$(swapon -s | names)
      sysctl -q -p $saved; rm $saved; swapoff -a; for file in $swaps; do swapon $file; done
      rmmod $(lsmod | names | grep -vxF "$modules"); for module in $modules; do modprobe $module; done
      [ -n "$forwards" ] || exit 1
      [ -n "$left" ] || exit 0
      ssh controlplane kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s get --raw \
        /api/v1/nodes/$(hostname)/proxy/configz | grep -E '"failSwapOn": *false' && kubeloop-next-start kubelet
- name: The second machine is prepared
  say: >-
    Now or after a reboot, node-1 lacks IPv4 forwarding, its runtime, its kubelet or its entry for / in fstab, or has
    swap that stops its kubelet.
  onNode: {node: node-1, run: *prepared}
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
