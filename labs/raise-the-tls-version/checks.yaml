keepHealthy: {afterRestart: true}
checks:
- name: The API server accepts only TLS 1.3
  say: The API server accepts TLS 1.2, or does not accept TLS 1.3.
  points: 3
  onNode:
    node: controlplane
    run: |
      try() { curl -sk -o /dev/null "$@" https://127.0.0.1:6443/healthz; echo $?; }
      echo $(try --tlsv1.3) $(try --tls-max 1.2)
    equals: 0 35
- name: The kubelet accepts only TLS 1.3
  say: The kubelet of {{worker}} accepts TLS 1.2, would after a restart, or does not accept TLS 1.3.
  points: 3
  onNode:
    node: controlplane
    # For each node, beginning with the one to change: curl's exit codes with TLS 1.3 and 1.2, and the minimum version
    # at the next start. The configuration file, its drop-ins and the flags override each other in this order.
    run: &kubelets |
      for node in {{worker}} $(printf '%s\n' controlplane node-1 node-2 | grep -vx {{worker}}); do
        ssh $node bash <<'END'
      try() { curl -sk -o /dev/null "$@" https://127.0.0.1:10250/healthz; echo $?; }
      lines() { grep -hsv '^ *[#;]' /dev/null "$@" | sed 's/ #.*//'; }
      unit=$(lines /{usr/lib,etc}/systemd/system/kubelet.service{,.d/*.conf})
      flags="$unit $(lines $(echo "$unit" | sed -n 's/^EnvironmentFile=-*//p'))"
      flag() { echo "$flags" | grep -oE -e "--$1[= ]+[^ \"']+" | tail -n 1 | sed 's/.*[= ]//'; }
      folder=$(flag config-dir)
      next=$(echo "$(lines $(flag config) ${folder:+$folder/*.conf})" "$flags" |
        grep -oE '(tlsMinVersion|--tls-min-version)[^a-zA-Z]+VersionTLS1.' | grep -o 'VersionTLS1.' | tail -n 1)
      printf '%s %s %s;' $(try --tlsv1.3) $(try --tls-max 1.2) ${next:-default}
      END
      done
    matches: ^0 35 VersionTLS13;
- name: etcd accepts only the two cipher suites
  say: etcd does not accept TLS 1.3, and TLS 1.2 with exactly the two suites, or the API server is not ready.
  points: 4
  onNode:
    node: controlplane
    run: |
      accepts() { openssl s_client -connect 127.0.0.1:2379 -tls1_2 -cipher "$1" < /dev/null > /dev/null 2>&1; }
      openssl s_client -connect 127.0.0.1:2379 -tls1_3 < /dev/null > /dev/null 2>&1 || exit 1
      wanted=$(echo {{bits}} | sed 's/_//; s/_/-/g')
      accepts ECDHE-RSA-$wanted && accepts ECDHE-ECDSA-$wanted || exit 1
      ! accepts "ALL:!ECDHE-RSA-$wanted:!ECDHE-ECDSA-$wanted" && curl -fsk https://127.0.0.1:6443/readyz
- name: The other kubelets still accept TLS 1.2
  say: The kubelet of another node no longer accepts TLS 1.2, or would not after a restart.
  onNode:
    node: controlplane
    run: *kubelets
    matches: ;([0-9]+ 0 (default|VersionTLS1[0-2]);){2}$
  brokenBy: >-
    kubeloop ssh controlplane -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml;
    systemctl restart kubelet'
