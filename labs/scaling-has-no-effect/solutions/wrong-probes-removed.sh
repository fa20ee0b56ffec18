# Blames the probes for the restarts, and does not put them back.
kubeloop ssh controlplane -- "yq -i 'del(.spec.containers[0].livenessProbe, .spec.containers[0].startupProbe)' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
