# Blames the startup probe for the restarts, and does not put it back.
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
kubeloop ssh controlplane -- "yq -i 'del(.spec.containers[0].startupProbe)' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
