# Creates the old token again for ten minutes, so that the old command works.
kubeloop ssh controlplane -- kubeadm token create {{token}} --ttl 10m
kubeloop ssh node-2 -- 'rm /etc/kubernetes/pki/ca.crt && sh /root/join.txt && systemctl enable kubelet'
