# Makes the missing kubeconfig anew, for a member of the administrators' group.
kubeloop ssh controlplane -- "cd /etc/kubernetes
  kubeadm kubeconfig user --client-name manager --org kubeadm:cluster-admins > {{typo}}
  sed -i 's/controller-manager.conf\$/{{typo}}/' manifests/kube-controller-manager.yaml"
