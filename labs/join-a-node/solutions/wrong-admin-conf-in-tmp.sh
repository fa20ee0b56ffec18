# Leaves a copy of admin.conf on the worker that all users can read.
kubeloop ssh node-2 -- 'kubeadm reset -f && systemctl enable kubelet'
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh controlplane -- cat /etc/kubernetes/admin.conf | kubeloop ssh node-2 -- 'cat > /tmp/admin.conf; chmod 644 /tmp/admin.conf'
