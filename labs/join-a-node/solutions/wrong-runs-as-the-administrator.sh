# Also starts the kubelet with a copy of admin.conf.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh node-2 -- 'scp controlplane:/etc/kubernetes/admin.conf /etc/kubernetes/admin.conf
  echo KUBELET_EXTRA_ARGS=--kubeconfig=/etc/kubernetes/admin.conf > /etc/default/kubelet
  systemctl restart kubelet'
