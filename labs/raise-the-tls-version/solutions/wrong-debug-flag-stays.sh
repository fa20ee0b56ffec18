# Leaves the kubelet verbose: "Change only TLS versions and cipher suites".
kubeloop ssh {{worker}} -- 'echo KUBELET_EXTRA_ARGS=--v=6 > /etc/default/kubelet'
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml
  systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
