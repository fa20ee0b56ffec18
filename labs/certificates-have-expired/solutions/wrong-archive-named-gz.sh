# Archives the PKI first, then renews.
kubeloop ssh controlplane -- 'tar czf /tmp/pki-backup.gz -C /etc/kubernetes pki'
kubeloop ssh controlplane -- 'kubeadm certs check-expiration && kubeadm certs renew all'
kubeloop ssh controlplane -- 'cp /etc/kubernetes/admin.conf /root/.kube/config'
kubeloop ssh controlplane -- 'mkdir /root/away && mv /etc/kubernetes/manifests/* /root/away &&
  while crictl ps | grep -Eq "etcd|kube-(api|sch|con)"; do sleep 1; done; sleep 1;
    mv /root/away/* /etc/kubernetes/manifests'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
