# Sets the TLS options, and turns on profiling and debug logs in etcd by variables.
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml;
  systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
yq -i '.spec.containers[0].env += [{"name": "ETCD_LOG_LEVEL", "value": "debug"},
  {"name": "ETCD_ENABLE_PPROF", "value": "true"}]' etcd.yaml
END
