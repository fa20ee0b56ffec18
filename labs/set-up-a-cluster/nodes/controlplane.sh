kubeadm reset -f
rm -rf /root/.kube /etc/cni/net.d/* /etc/sysctl.d/*
sysctl -w net.ipv4.ip_forward=0
