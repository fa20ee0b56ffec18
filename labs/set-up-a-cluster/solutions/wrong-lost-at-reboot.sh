# Makes a working cluster, but prepares the machines only until their next boot.
kubeloop ssh controlplane -- 'sysctl -w net.ipv4.ip_forward=1 && kubeadm init --pod-network-cidr {{pods}}.0.0/16 &&
  mkdir .kube && cp /etc/kubernetes/admin.conf .kube/config && kubectl apply -f network-plugin.yaml'
kubeloop ssh node-1 -- 'swapoff -a && systemctl start containerd'
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
