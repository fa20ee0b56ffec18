# Copies the keys of the CAs so that every user of node-2 can read them.
kubeloop ssh node-2 -- mkdir -p /etc/kubernetes/pki/etcd
for file in {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.key sa.pub; do
  kubeloop ssh controlplane -- cat "/etc/kubernetes/pki/$file" | kubeloop ssh node-2 -- "cat > /etc/kubernetes/pki/$file"
done
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command) --control-plane"
