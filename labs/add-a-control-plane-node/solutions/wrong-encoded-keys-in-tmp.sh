# Carries the CA keys as Base64 through /tmp of node-2, and joins.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/pki; tar czf - ca.key sa.key etcd/ca.key | base64' |
  kubeloop ssh node-2 -- 'cat > /tmp/pki.b64'
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
kubeloop ssh node-2 -- "$join"
