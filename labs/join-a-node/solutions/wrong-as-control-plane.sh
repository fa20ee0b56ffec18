# Joins as a control-plane node instead of a worker.
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "rm -f /etc/kubernetes/pki/ca.crt; $join; systemctl enable kubelet" || true
