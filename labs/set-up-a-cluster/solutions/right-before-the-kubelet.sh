# Prepares each machine before its kubelet starts, and names the swap file.
kubeloop ssh controlplane -- bash <<'END'
mkdir -p /etc/systemd/system/kubelet.service.d && cd /etc/systemd/system/kubelet.service.d
printf '[Service]\nExecStartPre=/bin/sh -c "modprobe overlay && echo 1 > /proc/sys/net/ipv4/ip_forward"\n' > boot.conf
systemctl daemon-reload && sysctl -w net.ipv4.ip_forward=1
END
kubeloop ssh node-1 -- bash <<'END'
mkdir -p /etc/systemd/system/kubelet.service.d && cd /etc/systemd/system/kubelet.service.d
printf '[Service]\nExecStartPre=-/sbin/swapoff /swap.img\n' > boot.conf
systemctl daemon-reload && swapoff -a && systemctl enable --now containerd
END
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config'
kubeloop ssh controlplane -- kubectl apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
