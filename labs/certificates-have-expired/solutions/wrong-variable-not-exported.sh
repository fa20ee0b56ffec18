# Sets KUBECONFIG in .bashrc without export, so kubectl still reads the expired file.
kubeloop ssh controlplane -- 'kubeadm certs renew all && echo KUBECONFIG=/etc/kubernetes/admin.conf >> /root/.bashrc &&
  crictl ps | grep -E "etcd|kube-(api|sch|con)" | cut -c1-13 | xargs -r crictl stop'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
