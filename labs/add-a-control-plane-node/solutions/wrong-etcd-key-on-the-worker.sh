# Leaves the key of etcd's CA on the worker.
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
kubeloop ssh controlplane -- scp /etc/kubernetes/pki/etcd/ca.key node-1:/root/
