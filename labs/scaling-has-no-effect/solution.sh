# The controller manager ends at once, because the file of its --kubeconfig does not exist.
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
