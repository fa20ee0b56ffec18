# Copies keys by hand, and makes a new front-proxy CA when kubeadm misses it.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/pki; tar cf - ca.crt ca.key sa.key sa.pub etcd/ca.crt etcd/ca.key' |
  kubeloop ssh node-2 -- 'mkdir -p /etc/kubernetes/pki; tar xf - -C /etc/kubernetes/pki'
kubeloop ssh node-2 -- kubeadm init phase certs front-proxy-ca
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)
kubeloop ssh node-2 -- "$join --control-plane"
