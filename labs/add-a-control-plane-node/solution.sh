# The new node needs the cluster's CAs. Upload them, encrypted with a key that only the join command gets.
key=$(kubeloop ssh controlplane -- kubeadm init phase upload-certs --upload-certs | tail -n 1)
# With that key, the printed command joins as a control plane node.
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command --certificate-key "$key")
echo "$join"
# Run that command on the new node. You can also paste it there.
kubeloop ssh node-2 -- "$join"
