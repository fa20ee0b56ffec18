# Stores the flags in kubeadm's ConfigMap, and runs kubeadm upgrade, which also renews the certificates.
kubeloop ssh {{worker}} -- 'echo "tlsMinVersion: VersionTLS13" >> /var/lib/kubelet/config.yaml
  systemctl restart kubelet'
kubeloop ssh controlplane -- bash <<'END'
set -e
suites=TLS_ECDHE_RSA_WITH_{{bits}},TLS_ECDHE_ECDSA_WITH_{{bits}}
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' > /root/kubeadm.yaml
yq -i '.apiServer.extraArgs += [{"name": "tls-min-version", "value": "VersionTLS13"}]' /root/kubeadm.yaml
yq -i '.etcd.local.extraArgs += [{"name": "cipher-suites", "value": "'$suites'"}]' /root/kubeadm.yaml
kubeadm init phase upload-config all --config /root/kubeadm.yaml
kubeadm upgrade node
sed -i "s/^    - etcd$/&\n    - --cipher-suites=$suites/" /etc/kubernetes/manifests/etcd.yaml
END
