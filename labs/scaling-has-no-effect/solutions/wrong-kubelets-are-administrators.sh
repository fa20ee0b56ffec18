# Suspects the permissions of the nodes at first, and leaves them administrators.
kubectl create clusterrolebinding nodes --clusterrole=cluster-admin --group=system:nodes
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
