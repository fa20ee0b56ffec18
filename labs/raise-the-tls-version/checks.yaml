keepHealthy:
  strict: true
  afterRestart: true
  # The flags may also be stored there, so that an upgrade keeps them.
  except: [configmap/kube-system/kubeadm-config]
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
  say: The kubelet of controlplane finds an extra file among its manifests.
  onNode: {node: controlplane, run: '[ "$(ls -p /etc/kubernetes/manifests | grep -vc /)" -le 4 ]'}
  brokenBy: kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak'
- name: Kubelets are still restricted to their own nodes
  say: The API server lets the kubelet of controlplane change the node node-1.
  onNode:
    node: controlplane
    run: |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      ! curl -fsk -m 3 --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
        'https://localhost:6443/api/v1/nodes/node-1?dryRun=All'
  brokenBy: kubeloop ssh controlplane -- sed -i /NodeRestriction/d /etc/kubernetes/manifests/kube-apiserver.yaml
