# Also removes the taint that keeps workloads off the first control-plane node.
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
kubectl taint nodes controlplane node-2 node-role.kubernetes.io/control-plane-
