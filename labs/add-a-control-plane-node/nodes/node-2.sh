kubeadm reset -f
ssh controlplane kubectl delete node node-2
