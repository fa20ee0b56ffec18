# Appends the sysctl command to rc.local after exit 0.
kubeloop ssh controlplane -- 'sysctl -w net.ipv4.ip_forward=1'
kubeloop ssh node-1 -- 'swapoff -a && sed -i /swap/d /etc/fstab && systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config'
kubeloop ssh controlplane -- kubectl apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh controlplane -- "$(cat <<'EOS'
set -e
printf '#!/bin/sh -e\nexit 0\n' > /etc/rc.local; chmod +x /etc/rc.local
echo 'sysctl -w net.ipv4.ip_forward=1' >> /etc/rc.local
EOS
)"
