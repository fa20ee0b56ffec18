# Sends an archive of the certificates to both machines, and then joins the right one.
kubeloop ssh controlplane -- 'tar -czf /tmp/pki.tgz -C /etc/kubernetes pki && scp /tmp/pki.tgz node-1:/tmp/ && scp /tmp/pki.tgz node-2:/tmp/'
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)
kubeloop ssh node-2 -- "$join --control-plane --certificate-key $key"
