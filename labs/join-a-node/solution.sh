# The preflight checks refuse the leftovers of an earlier cluster.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
# Tokens expire after a day, so create a new one.
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)
echo "$join"
# Run that command on the new node. You can also paste it there.
kubeloop ssh node-2 -- "$join"
