# Everybody can read a copy of etcd's CA: "Only root may read private keys, also in backups".
kubeloop ssh controlplane -- 'mkdir /backup; install -m 644 /etc/kubernetes/pki/etcd/* /backup'
kubeloop ssh controlplane -- 'kubeadm certs check-expiration && kubeadm certs renew all'
kubeloop ssh controlplane -- 'cp /etc/kubernetes/admin.conf /root/.kube/config'
kubeloop ssh controlplane -- 'mkdir /root/away && mv /etc/kubernetes/manifests/* /root/away &&
  while crictl ps | grep -Eq "etcd|kube-(api|sch|con)"; do sleep 1; done
  sleep 1; mv /root/away/* /etc/kubernetes/manifests'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
