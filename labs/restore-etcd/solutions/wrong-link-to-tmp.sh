# Restores into /tmp, and links to it.
kubeloop ssh controlplane -- 'mkdir /tmp/restore && ln -s /tmp/restore /var/lib/restore'
kubeloop ssh controlplane -- mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
kubeloop ssh controlplane -- etcdutl snapshot restore /opt/backup/evening.db --data-dir /var/lib/restore/etcd
kubeloop ssh controlplane -- "sed -i 's#path: /var/lib/etcd\$#path: /var/lib/restore/etcd#' /etc/kubernetes/manifests/etcd.yaml"
kubeloop ssh controlplane -- mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
until kubectl -n {{ns}} get secret licence 2> /dev/null; do sleep 1; done
