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
  say: A component of the control plane was changed in more than its TLS versions and cipher suites.
  compare:
    with:
      before: {objects: pods, namespace: kube-system, selector: tier=control-plane, atStart: true}
      now: {objects: pods, namespace: kube-system, selector: tier=control-plane}
    expr: >-
      before.all(old, now.all(pod, pod.spec.containers[0].name != old.spec.containers[0].name ||
        sets.equivalent(pod.spec.volumes, old.spec.volumes) &&
        [old, pod].map(p, p.spec.containers.map(c, [
          dyn([p.spec, c].map(part, part.transformMap(key, value,
            !(key in ['containers', 'volumes', 'command', 'args', 'env']), value))),
          dyn(c.?env.orValue([]).filter(e, !e.name.matches('^ETCD_(TLS_M.._VERSION|CIPHER_SUITES)$'))),
          dyn((c.command + c.?args.orValue([])).filter(word,
            !word.matches('^(--(tls-m..-version|(tls-)?cipher-suites)|(Version)?TLS)')).distinct().sort())
        ])).distinct().size() == 1))
  brokenBy: kubeloop ssh controlplane -- sed -i /NodeRestriction/d /etc/kubernetes/manifests/kube-apiserver.yaml
- name: The kubelet keeps its flags
  say: The kubelet of {{worker}} has lost a flag, or has a new one that is not about TLS.
  # The workers start with the same flags. A kubelet that does not run fails another check.
  onNode:
    node: controlplane
    run: |
      flags() { ssh $1 pgrep -a kubelet | grep -oE -e ' --[a-z-]+' | sort -u | grep -vE 'tls-|config-dir'; }
      own=$(flags {{worker}}) || exit 0
      other=$(flags $(printf '%s\n' node-1 node-2 | grep -vx {{worker}})) || exit 0
      [ "$own" = "$other" ]
  brokenBy: kubeloop ssh {{worker}} -- 'rm /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'
- name: The kubelets keep their other settings
  say: A kubelet runs with another setting than before, apart from the TLS version and suites on {{worker}}.
  # All kubelets start with the same settings. One that does not respond fails another check.
  onNode:
    node: controlplane
    run: |
      for node in controlplane node-1 node-2; do
        kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=3s \
          get --raw /api/v1/nodes/$node/proxy/configz | jq -cS --arg node $node '.kubeletconfig |
            if $node == "{{worker}}" then del(.tlsMinVersion, .tlsCipherSuites) else . end |
            with_entries(select(.value | IN((null, false, 0, "", {}, [], "VersionTLS12")) | not))'
      done | sort -u | wc -l | grep -x '[01]'
  brokenBy: |
    kubeloop ssh {{worker}} -- 'echo "maxPods: 20" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
- name: The stored configuration keeps its other settings
  say: The ConfigMap kubeadm-config or kubelet-config has lost a setting, or gained one that the task does not allow.
  compare:
    with:
      now: {objects: configmaps, namespace: kube-system}
      before: {objects: configmaps, namespace: kube-system, atStart: true}
    expr: >-
      before.filter(old, old.metadata.name in ['kubeadm-config', 'kubelet-config']).all(old, now.exists(stored,
        stored.metadata.name == old.metadata.name && old.data.all(key, [[stored, old].map(m,
          m.data[key].split('\n').map(line, line.split('#')[0]).join('\n').replace('"', '').replace("'", '')
            .findAll(r'[\w./-]+(: +[\w./-]+)?').filter(setting, !setting.matches(
              '^(-+|apiServer|etcd|local|extraArgs|extraEnvs|value)$|TLS(_|1)|(?i:tls.?m...?version|cipher.?suites)')))
        ].all(settings, sets.equivalent(settings[0], settings[1])))))
  brokenBy: kubectl -n kube-system delete configmap kubeadm-config
- name: The control plane keeps its keys
  say: A key or a CA certificate in /etc/kubernetes/pki on controlplane was replaced or deleted.
  # kubeadm upgrade, which applies the stored configuration, leaves backups and renews all but the signing keys.
  onNode:
    node: controlplane
    run: |
      sha256sum -c /var/lib/misc/keys ||
        { ls -d /etc/kubernetes/tmp/kubeadm-backup-* && grep '[cs]a[.]' /var/lib/misc/keys | sha256sum -c; }
  brokenBy: kubeloop ssh controlplane -- rm /etc/kubernetes/pki/etcd/ca.key
