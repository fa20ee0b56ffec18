# Leaves swap in fstab, which stops the kubelet.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh node-2 -- 'dd if=/dev/zero of=/swapfile bs=1k count=64; chmod 600 /swapfile; mkswap /swapfile
  echo "/swapfile none swap sw 0 0" >> /etc/fstab'
