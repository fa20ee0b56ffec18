# Uses /usr/local/lib/sysctl.d, and links the kubeconfig.
kubeloop ssh controlplane -- 'mkdir -p /usr/local/lib/sysctl.d &&
  echo net.ipv4.ip_forward=1 > /usr/local/lib/sysctl.d/90-k8s.conf && sysctl -p /usr/local/lib/sysctl.d/90-k8s.conf'
kubeloop ssh node-1 -- 'swapoff -a && sed -i /swap/d /etc/fstab && systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && ln -s /etc/kubernetes/admin.conf ~/.kube/config'
kubeloop ssh controlplane -- kubectl apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
