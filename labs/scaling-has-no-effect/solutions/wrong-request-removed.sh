# Suspects the CPU request, and removes it.
kubeloop ssh controlplane -- "yq -i 'del(.spec.containers[0].resources)' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
