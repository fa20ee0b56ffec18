# Overwrites the file that has the kubelet's other flags.
kubeloop ssh {{worker}} -- 'echo KUBELET_KUBEADM_ARGS=--tls-min-version=VersionTLS13 > /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
