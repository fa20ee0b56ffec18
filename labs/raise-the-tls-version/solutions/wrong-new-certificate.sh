# Replaces the key and certificate of the API server, believing that TLS 1.3 needs it.
kubeloop ssh controlplane -- bash <<'END'
set -e
rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
kubeadm init phase certs apiserver
END
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml
  systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
