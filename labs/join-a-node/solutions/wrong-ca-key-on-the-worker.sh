# Copies the CA's key along with its certificate, so the worker can sign any identity.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh controlplane -- 'scp -p /etc/kubernetes/pki/ca.* node-2:/etc/kubernetes/pki/'
