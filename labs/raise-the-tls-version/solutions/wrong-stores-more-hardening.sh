# Stores a whole hardening snippet in kubelet-config.
kubectl -n kube-system get cm kubelet-config -o json |
  jq '.data.kubelet += "tlsMinVersion: VersionTLS13\nprotectKernelDefaults: true\nserverTLSBootstrap: true\n"' |
  kubectl replace -f -
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml
  systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
