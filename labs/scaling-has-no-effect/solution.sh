# The controller manager creates the pods of a Deployment, and it ends at once.
kubectl -n kube-system get pods -l tier=control-plane
kubectl -n kube-system logs kube-controller-manager-controlplane || true
# Its --kubeconfig names a file that does not exist.
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
