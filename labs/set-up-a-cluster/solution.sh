# Prepare the machines in a way that survives a reboot.
kubeloop ssh controlplane -- 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system'
kubeloop ssh node-1 -- 'swapoff -a && sed -i /swap/d /etc/fstab && systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config'
# The nodes stay NotReady until there is a network plugin.
kubeloop ssh controlplane -- kubectl apply -f /root/network-plugin.yaml
# The control plane prints the command that joins a node. You can also paste it there.
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
