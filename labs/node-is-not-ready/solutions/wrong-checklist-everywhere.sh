# Runs a setup checklist on every node
for n in node-1 node-2 node-3; do kubeloop ssh $n -- 'swapoff -a; mkdir -p /etc/sysctl.d; echo vm.swappiness=0 > /etc/sysctl.d/99-fix.conf; echo net.ipv4.ip_forward=1 >> /etc/sysctl.d/99-fix.conf; sysctl --system; systemctl restart containerd kubelet'; done
sleep 30
