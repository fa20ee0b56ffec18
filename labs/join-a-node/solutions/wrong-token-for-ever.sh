# Joins with a token that never expires.
kubeloop ssh controlplane -- kubeadm token create {{token}} --ttl 0
kubeloop ssh node-2 -- 'kubeadm reset -f && sh /root/join.txt && systemctl enable kubelet'
