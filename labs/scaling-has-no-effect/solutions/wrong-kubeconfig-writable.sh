# Fixes the typo and makes the kubeconfig mount writable.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests
  sed -i "/^      name: kubeconfig/{n;s/true/false/}" kube-controller-manager.yaml
  grep "readOnly: false" kube-controller-manager.yaml'
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
