# Corrects the path, and removes the other flags that name a kubeconfig.
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
kubeloop ssh controlplane -- sed -i '/--auth.*-kubeconfig=/d' /etc/kubernetes/manifests/kube-controller-manager.yaml
