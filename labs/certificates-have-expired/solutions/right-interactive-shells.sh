# Points root's KUBECONFIG to admin.conf, in the part of .bashrc that only interactive shells read.
kubeloop ssh controlplane -- 'cat >> /root/.bashrc' <<'END'
[ -z "$PS1" ] && return
export KUBECONFIG=/etc/kubernetes/admin.conf
END
kubeloop ssh controlplane -- 'kubeadm certs check-expiration && kubeadm certs renew all'
kubeloop ssh controlplane -- 'mkdir /root/away && mv /etc/kubernetes/manifests/* /root/away &&
  while crictl ps | grep -Eq "etcd|kube-(api|sch|con)"; do sleep 1; done; sleep 1; mv /root/away/* /etc/kubernetes/manifests'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
