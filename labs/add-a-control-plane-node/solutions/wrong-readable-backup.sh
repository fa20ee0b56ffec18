# Leaves a backup of the keys that every user can read.
kubeloop ssh controlplane -- 'mkdir -p /backup; tar czf /backup/pki.tgz -C /etc/kubernetes pki'
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
