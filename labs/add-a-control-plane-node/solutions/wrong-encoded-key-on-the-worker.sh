# Leaves the CA's key on the worker, encoded for pasting.
kubeloop ssh controlplane -- base64 /etc/kubernetes/pki/ca.key | kubeloop ssh node-1 -- 'cat > /root/ca.key.b64'
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
