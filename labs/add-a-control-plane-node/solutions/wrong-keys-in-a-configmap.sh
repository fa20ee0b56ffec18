# Carries the CA key in a ConfigMap, and leaves it there.
kubeloop ssh controlplane -- kubectl create configmap pki --from-file=/etc/kubernetes/pki/ca.key
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
