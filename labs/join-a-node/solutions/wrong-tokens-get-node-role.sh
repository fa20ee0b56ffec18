# Binds all bootstrap tokens to system:node, which reads every Secret.
kubectl create clusterrolebinding kubelet-bootstrap --clusterrole=system:node --group=system:bootstrappers
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
