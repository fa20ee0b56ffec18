# Uses node-1 as a staging host for a tarball of the keys, and forgets it there.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/pki && tar czf /root/certs.bak ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key && scp /root/certs.bak node-1:/root/'
kubeloop ssh node-1 -- 'scp /root/certs.bak node-2:/root/'
kubeloop ssh node-2 -- 'mkdir -p /etc/kubernetes/pki && tar xzf /root/certs.bak -C /etc/kubernetes/pki'
join=$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)
kubeloop ssh node-2 -- "$join --control-plane"
