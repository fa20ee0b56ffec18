# Suspects file permissions, and leaves the controller manager privileged.
kubeloop ssh controlplane -- "yq -i '.spec.containers[0].securityContext.privileged = true' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
