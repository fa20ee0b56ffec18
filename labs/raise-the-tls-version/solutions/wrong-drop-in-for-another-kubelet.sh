# Also gives another kubelet a systemd drop-in, which takes effect at its next restart.
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
kubeloop ssh controlplane -- 'cd /etc/systemd/system; mkdir -p kubelet.service.d; cat > kubelet.service.d/20-tls.conf' <<END
[Service]
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml --tls-min-version=VersionTLS13"
END
