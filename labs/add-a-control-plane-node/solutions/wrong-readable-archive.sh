# Leaves an archive of the cluster's keys in /tmp, where every user can read it.
kubeloop ssh controlplane -- bash <<'END'
tar czf /tmp/pki.tgz -C /etc/kubernetes pki
chmod 644 /tmp/pki.tgz
scp /tmp/pki.tgz node-2:/tmp/
END
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
