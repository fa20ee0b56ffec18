# Removes the CA's key from node-2, whose controller manager needs it at its next start.
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
kubectl wait node/node-2 --for=condition=Ready --timeout=2m
sleep 20
kubeloop ssh node-2 -- rm /etc/kubernetes/pki/ca.key
