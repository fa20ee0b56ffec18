keepHealthy: true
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
    node: "{{worker}}"
    run: |
      grep -rqs '^[^#]*VersionTLS13' /etc /var/lib/kubelet /usr/lib/systemd/system || exit 1
      try() { curl -sk -o /dev/null "$@" https://127.0.0.1:10250/healthz; echo $?; }
      echo $(try --tlsv1.3) $(try --tls-max 1.2)
    equals: 0 35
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
    run: |
      for node in controlplane node-1 node-2; do
        [ $node = {{worker}} ] && continue
        ssh $node curl -sk -o /dev/null --tls-max 1.2 https://127.0.0.1:10250/healthz || exit 1
        if ssh $node 'cat /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet' |
          grep '^[^#]*VersionTLS13'; then exit 1; fi
      done
  brokenBy: >-
    kubeloop ssh controlplane -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml;
    systemctl restart kubelet'
