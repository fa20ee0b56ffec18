# Stores the kubelet's setting in kubeadm's ConfigMap, and loads that on the one worker.
kubectl -n kube-system get configmap kubelet-config -o json |
  jq '.data.kubelet += "tlsMinVersion: VersionTLS13\n"' | kubectl replace -f -
kubeloop ssh {{worker}} -- 'kubeadm upgrade node phase kubelet-config && systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
sed -i 's/^    - etcd$/&\n    - --cipher-suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}/' etcd.yaml
sed -i 's/^    - kube-apiserver$/&\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml
END
