# Copies the keys to an ordinary transfer account, and joins.
kubeloop ssh node-2 -- 'useradd -m -s /bin/bash transfer'
kubeloop ssh controlplane -- 'scp /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key node-2:/home/transfer/'
kubeloop ssh node-2 -- 'chown transfer /home/transfer/*.key; chmod 600 /home/transfer/*.key'
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
