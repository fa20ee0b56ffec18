# Gives every user of the node a readable copy of the administrator's kubeconfig.
kubeloop ssh controlplane -- 'kubeadm certs check-expiration && kubeadm certs renew all'
kubeloop ssh controlplane -- 'install -m 644 /etc/kubernetes/admin.conf /etc/kubeconfig &&
  echo KUBECONFIG=/etc/kubeconfig >> /etc/environment'
kubeloop ssh controlplane -- 'mkdir /root/away && mv /etc/kubernetes/manifests/* /root/away &&
  while crictl ps | grep -Eq "etcd|kube-(api|sch|con)"; do sleep 1; done; sleep 1; mv /root/away/* /etc/kubernetes/manifests'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
