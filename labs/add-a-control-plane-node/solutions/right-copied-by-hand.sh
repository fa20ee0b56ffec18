# Copies the CAs and the keys for tokens itself.
kubeloop ssh node-2 -- mkdir -p /etc/kubernetes/pki/etcd
for file in {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.key sa.pub; do
  kubeloop ssh controlplane -- scp "/etc/kubernetes/pki/$file" "node-2:/etc/kubernetes/pki/$file"
done
kubeloop ssh node-2 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command) --control-plane"
