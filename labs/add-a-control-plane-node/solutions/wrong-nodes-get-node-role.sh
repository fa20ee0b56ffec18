# Binds all kubelets to system:node, which reads every Secret.
kubectl create clusterrolebinding kubelets --clusterrole=system:node --group=system:nodes
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
