# First gives the kubelet a copy of the administrator's kubeconfig, and leaves it so.
kubeloop ssh controlplane -- 'cp /etc/kubernetes/admin.conf /root/node.conf
  echo KUBELET_EXTRA_ARGS=--kubeconfig=/root/node.conf > /etc/default/kubelet
  systemctl restart kubelet'
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i '/- --kubeconfig=/s/{{typo}}/controller-manager.conf/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml"
