# Also gives etcd a port without TLS for the backup tool.
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --listen-client-http-urls=http:\/\/0.0.0.0:2382\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
