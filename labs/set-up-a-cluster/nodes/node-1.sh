kubeadm reset -f
rm -f /etc/cni/net.d/*
systemctl disable --now containerd
truncate -s 1M /swap.img
echo '/swap.img none swap sw 0 0' >> /etc/fstab
swapon -a
