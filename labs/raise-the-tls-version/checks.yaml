keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  # The settings may also be stored there, so that an upgrade keeps them.
  except: [configmap/kube-system/kubeadm-config, configmap/kube-system/kubelet-config]
checks:
- name: The API server accepts only TLS 1.3
  say: The API server accepts TLS 1.2, does not accept TLS 1.3, or would restart with other settings.
  points: 3
  onNode:
    node: controlplane
    run: |
      try() { curl -sk -o /dev/null "$@" https://127.0.0.1:6443/healthz; echo $?; }
      kubeloop-next-start kube-apiserver && echo $(try --tlsv1.3) $(try --tls-max 1.2)
    equals: 0 35
- name: The kubelet accepts only TLS 1.3
  say: The kubelet of {{worker}} accepts TLS 1.2, does not accept TLS 1.3, or would restart with other settings.
  points: 3
  onNode:
    node: "{{worker}}"
    run: |
      try() { curl -sk -o /dev/null "$@" https://127.0.0.1:10250/healthz; echo $?; }
      kubeloop-next-start kubelet && echo $(try --tlsv1.3) $(try --tls-max 1.2)
    equals: 0 35
- name: etcd accepts only the two cipher suites
  say: etcd does not accept TLS 1.3, and TLS 1.2 with exactly the two suites, also after a restart, or the API server is not ready.
  points: 4
  onNode:
    node: controlplane
    run: |
      accepts() { openssl s_client -connect 127.0.0.1:2379 -tls1_2 -cipher "$1" < /dev/null > /dev/null 2>&1; }
      openssl s_client -connect 127.0.0.1:2379 -tls1_3 < /dev/null > /dev/null 2>&1 || exit 1
      wanted=$(echo {{bits}} | sed 's/_//; s/_/-/g')
      accepts ECDHE-RSA-$wanted && accepts ECDHE-ECDSA-$wanted || exit 1
      ! accepts "ALL:!ECDHE-RSA-$wanted:!ECDHE-ECDSA-$wanted" && curl -fsk https://127.0.0.1:6443/readyz &&
        kubeloop-next-start etcd
- name: The other kubelets still accept TLS 1.2
  say: The kubelet of another node no longer accepts TLS 1.2, or would restart with other settings.
  onNode:
    node: controlplane
    run: |
      for node in $(printf '%s\n' controlplane node-1 node-2 | grep -vx {{worker}}); do
        ssh $node 'curl -sk --tls-max 1.2 https://127.0.0.1:10250/healthz && kubeloop-next-start kubelet' || exit 1
      done
  brokenBy: >-
    kubeloop ssh controlplane -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml;
    systemctl restart kubelet'
- name: No backup copy can be loaded
  say: The kubelet of controlplane or {{worker}} finds an extra file among its manifests.
  onNode:
    node: controlplane
    run: |
      for node in controlplane {{worker}}; do ssh $node ls -p /etc/kubernetes/manifests; done |
        grep -vc / | grep -x '[0-4]'
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak'
- name: The control plane keeps its other settings
  say: A component of the control plane has lost a flag or a probe, has another value for a flag, disables a plugin, or serves clients without TLS.
  compare:
    with:
      before: {objects: pods, namespace: kube-system, selector: tier=control-plane, atStart: true}
      now: {objects: pods, namespace: kube-system, selector: tier=control-plane}
    expr: >-
      before.map(pod, pod.spec.containers[0]).all(old, now.map(pod, pod.spec.containers[0]).all(c, c.name != old.name ||
        old.all(field, field in c) && [c.command + c.?args.orValue([])].all(flags,
          !flags.exists(flag, flag.startsWith('--disable-admission-plugins')) &&
          !flags.exists(flag, flag.matches('^--listen-client.*http://')) &&
          old.command.all(flag, flags.filter(f, f.split('=')[0] == flag.split('=')[0]).distinct() == [flag]))))
  brokenBy: kubeloop ssh controlplane -- sed -i /NodeRestriction/d /etc/kubernetes/manifests/kube-apiserver.yaml
- name: The kubelet keeps its flags
  say: The kubelet of {{worker}} has lost a flag.
  # The workers start with the same flags. A kubelet that does not run fails another check.
  onNode:
    node: controlplane
    run: |
      flags() { ssh $1 pgrep -a kubelet | grep -oE -e ' --[a-z-]+'; }
      own=$(flags {{worker}}) || exit 0
      for flag in $(flags $(printf '%s\n' node-1 node-2 | grep -vx {{worker}})); do
        echo "$own" | grep -x -e " $flag" || exit 1
      done
  brokenBy: kubeloop ssh {{worker}} -- 'rm /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'
- name: The kubelet keeps its other settings
  say: The configuration file of the kubelet of {{worker}} has lost a setting, or has another value for one.
  # The workers start with the same file.
  onNode:
    node: controlplane
    run: |
      for node in {{worker}} $(printf '%s\n' node-1 node-2 | grep -vx {{worker}}); do
        ssh $node cat /var/lib/kubelet/config.yaml | yq -o json .
      done | jq -se '.[0] * .[1] == .[0]'
  brokenBy: kubeloop ssh {{worker}} -- sed -i /rotateCertificates/d /var/lib/kubelet/config.yaml
