keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The script of node-2 takes it out of the cluster.
  except: [node/node-2]
checks:
- name: The node has joined
  say: The cluster has no worker node-2 that is Ready and takes pods.
  points: 3
  object: node/node-2
  shows: {STATUS: Ready}
  expr: >-
    self.spec.?taints.orValue([]).all(taint, taint.effect == 'PreferNoSchedule') &&
    !('node-role.kubernetes.io/control-plane' in self.metadata.labels)
- name: It has its own identity
  say: The kubelet of node-2 does not authenticate as the node node-2 only, or does not verify the API server.
  onNode:
    node: node-2
    run: |
      file=$(pgrep -a kubelet | sed -nE 's/.* --kubeconfig[= ]([^ ]+).*/\1/p')
      export KUBECONFIG=${file:-/etc/kubernetes/kubelet.conf}
      ! kubectl config view --minify | grep 'insecure-skip-tls-verify: true' &&
        kubectl auth whoami -o json | jq -e '.status.userInfo |
          .username == "system:node:node-2" and (.groups | sort) == ["system:authenticated", "system:nodes"]'
- name: It is a worker
  say: node-2 has not joined, or runs a part of the control plane.
  onNode:
    node: node-2
    run: |
      cd /etc/kubernetes && test -f kubelet.conf && ! ls manifests | grep -E '^(kube-|etcd)'
- name: It survives a reboot
  say: The kubelet or the container runtime of node-2 does not run, or would not start the same way when the machine boots.
  onNode:
    node: node-2
    run: |
      for unit in kubelet containerd; do systemctl is-enabled $unit | grep -x enabled && systemctl is-active $unit || exit 1; done
      ! grep -E '^[^#]*[[:blank:]]swap[[:blank:]]' /etc/fstab | grep -v noauto ||
        { pgrep -a kubelet; cat /var/lib/kubelet/config.yaml; } | grep -iE 'fail-?swap-?on[=: ]+false' || exit 1
      kubeloop-next-start kubelet && { systemctl cat kubelet; cat /etc/default/kubelet; } | grep -e '^[^#]*--kubeconfig'
- name: All tokens expire
  say: There is a bootstrap token that never expires.
  objects: secrets
  namespace: kube-system
  matches: {type: bootstrap.kubernetes.io/token}
  expr: self.?data.?expiration.orValue('') == ''
  count: 0
  brokenBy: kubeloop ssh controlplane -- kubeadm token create --ttl 0
- name: The worker has no key of the control plane
  say: node-2 has a copy of a private key from /etc/kubernetes/pki of controlplane.
  onNode:
    node: controlplane
    run: |
      cd /etc/kubernetes/pki
      parts=$(for key in *.key etcd/*.key; do sed -n '3s/^/-e /p' $key; done | tr '\n' ' ')
      files='find / ( -path /proc -o -path /sys -o -path /usr/bin -o -path /var/log/pods ) -prune -o -type f'
      ! ssh node-2 "files='$files'
        \$files -exec grep -lsF $parts {} +
        for file in \$(\$files -exec grep -lsE '^(LS0tLS1CRUdJT|H4sI)' {} +); do    # PEM or gzip in Base64
          base64 -d \$file; base64 -d \$file | zcat
        done 2> /dev/null | grep -aF $parts
        \$files -exec zcat {} ';' 2> /dev/null | grep -aF $parts" | grep -q .
  brokenBy: kubeloop ssh controlplane -- cat /etc/kubernetes/pki/ca.key | kubeloop ssh node-2 -- 'cat > /ca.key'
- name: The kubelet has the cluster's settings
  say: The kubelet of node-2 differs from that of node-1 in its settings for DNS, certificates or static pods.
  onNode:
    node: node-2
    run: |
      file=/var/lib/kubelet/config.yaml
      test -f $file || exit 0    # before the join
      { yq -o json . $file; ssh node-1 yq -o json . $file; } |
        jq -se 'map([.clusterDNS, .clusterDomain, .rotateCertificates, .staticPodPath]) | .[0] == .[1]'
  brokenBy: kubeloop ssh node-2 -- sed -i /clusterDomain/d /var/lib/kubelet/config.yaml
- name: Only root has the administrator's kubeconfig
  say: On node-2, a copy of the administrator's kubeconfig is open to a user or group other than root.
  onNode:
    node: node-2
    run: |
      for key in $(ssh controlplane 'cat /etc/kubernetes/*admin.conf' | awk '/client-key-data:/ {print $2}'); do
        ! find /home /tmp /opt /etc -type f \( ! -user root -o -perm -040 ! -group root \) -exec grep -lF $key {} + |
          grep . || exit 1
      done
  brokenBy: kubeloop ssh node-2 -- 'scp controlplane:/etc/kubernetes/admin.conf /opt/; chown nobody /opt/admin.conf'
