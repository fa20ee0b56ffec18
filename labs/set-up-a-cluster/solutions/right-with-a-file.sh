# Gives kubeadm a configuration file, and joins with the token in it.
kubeloop ssh controlplane -- 'echo "net.ipv4.ip_forward = 1" >> /etc/sysctl.conf && sysctl -p &&
  kubeadm config print init-defaults | sed "s#^networking:#&\n  podSubnet: {{pods}}.0.0/16#" > init.yaml &&
  kubeadm init --config init.yaml && mkdir .kube && ln -s /etc/kubernetes/admin.conf .kube/config &&
  kubectl apply -f network-plugin.yaml'
kubeloop ssh node-1 -- 'swapoff /swap.img && sed -i "/swap/s/^/#/" /etc/fstab && systemctl enable --now containerd &&
  kubeadm join controlplane:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification'
