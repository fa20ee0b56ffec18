# Joins, but leaves a taint on the node, so that it gets no pods.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubectl taint node node-2 repair=true:NoSchedule
