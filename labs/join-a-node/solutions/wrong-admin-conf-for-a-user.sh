# Gives admin.conf to an ordinary user.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh node-2 -- 'useradd -m ubuntu; mkdir /home/ubuntu/.kube; cd /home/ubuntu/.kube
  scp controlplane:/etc/kubernetes/admin.conf config; chown ubuntu config; chmod 600 config'
