# Removes kubeadm's drop-in afterwards, so the kubelet would next start without a kubeconfig.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh node-2 -- 'rm /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf'
