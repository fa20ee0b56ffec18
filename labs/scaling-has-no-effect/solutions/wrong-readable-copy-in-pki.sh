# Points the flag at a world-readable copy of the kubeconfig in pki.
kubeloop ssh controlplane -- "cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/pki/{{typo}}
  chmod 644 /etc/kubernetes/pki/{{typo}}"
# The controller manager ends at once, because the file of its --kubeconfig does not exist.
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s#{{typo}}#pki/{{typo}}#' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
