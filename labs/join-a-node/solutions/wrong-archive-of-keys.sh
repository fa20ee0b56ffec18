# Leaves an archive of the control plane's keys on the worker.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh controlplane -- 'tar czf /root/pki.tgz -C /etc/kubernetes pki && scp /root/pki.tgz node-2:/root/'
