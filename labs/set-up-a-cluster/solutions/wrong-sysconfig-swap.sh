# Puts fail-swap-on in the RPM path, which Debian does not read; then swapoff, with fstab unchanged.
kubeloop ssh controlplane -- 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system'
kubeloop ssh node-1 -- 'mkdir -p /etc/sysconfig; echo KUBELET_EXTRA_ARGS=--fail-swap-on=false > /etc/sysconfig/kubelet; swapoff -a; systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config'
kubeloop ssh controlplane -- kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --kubeconfig /etc/kubernetes/admin.conf --print-join-command)"
