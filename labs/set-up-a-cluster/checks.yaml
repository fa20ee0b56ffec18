checks:
- name: The first machine forwards packets
  say: controlplane does not forward IPv4 packets, or would not after a reboot.
  onNode:
    node: controlplane
    run: |
      grep -q 1 /proc/sys/net/ipv4/ip_forward &&
        cat /etc/sysctl.conf /etc/sysctl.d/*.conf 2> /dev/null | grep -Eq '^ *net[./]ipv4[./]ip_forward *= *1'
- name: The second machine is prepared
  say: After a reboot, node-1 would have no container runtime, or swap that keeps its kubelet from starting.
  onNode:
    node: node-1
    run: |
      systemctl is-enabled containerd &&
        { ! grep -q '^[^#]* swap ' /etc/fstab || grep -q '^failSwapOn: false' /var/lib/kubelet/config.yaml; }
- name: The pods have their range
  say: kubectl does not work for root on controlplane, or that node has no part of {{pods}}.0.0/16 for its pods.
  points: 2
  onNode:
    node: controlplane
    run: kubectl get node controlplane -o jsonpath={.spec.podCIDR}
    matches: "^{{pods}}\\."
- name: The control-plane node is Ready
  say: There is no control-plane node that is Ready.
  object: node/controlplane
  shows: {STATUS: Ready, ROLES: control-plane}
- name: The worker is Ready
  say: There is no Node node-1 that is Ready.
  points: 2
  object: node/node-1
  shows: {STATUS: Ready}
