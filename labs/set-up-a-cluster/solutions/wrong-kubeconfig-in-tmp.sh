# Points KUBECONFIG to a copy in /tmp, which a reboot clears.
kubeloop ssh controlplane -- 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system'
kubeloop ssh node-1 -- 'swapoff -a && sed -i /swap/d /etc/fstab && systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'cp /etc/kubernetes/admin.conf /tmp/admin.conf; echo export KUBECONFIG=/tmp/admin.conf >> ~/.bashrc'
kubeloop ssh controlplane -- kubectl --kubeconfig /tmp/admin.conf apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
