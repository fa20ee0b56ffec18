# Keeps the new path, and mounts the kubeconfig there.
kubeloop ssh controlplane -- "sed -i '/mountPath\|-kubeconfig=/s/controller-manager.conf$/{{typo}}/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
