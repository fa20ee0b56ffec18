# Sets KUBECONFIG in root's shell without export, so that kubectl does not see it.
kubeloop ssh controlplane -- 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system'
kubeloop ssh node-1 -- 'swapoff -a && sed -i /swap/d /etc/fstab && systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'echo KUBECONFIG=/etc/kubernetes/admin.conf >> ~/.bashrc'
kubeloop ssh controlplane -- kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
