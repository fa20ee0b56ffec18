# Joins, and enables the kubelet, but leaves containerd disabled.
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)
kubeloop ssh node-2 -- "rm -f /etc/kubernetes/pki/ca.crt; $join; systemctl enable kubelet; systemctl disable containerd"
