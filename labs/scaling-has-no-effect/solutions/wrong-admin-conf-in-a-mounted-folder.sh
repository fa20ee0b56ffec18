# Copies admin.conf into a directory that is mounted already.
kubeloop ssh controlplane -- "cp /etc/kubernetes/admin.conf /etc/kubernetes/pki/manager.conf
  sed -i '/- --kubeconfig=/s|{{typo}}|pki/manager.conf|' /etc/kubernetes/manifests/kube-controller-manager.yaml"
