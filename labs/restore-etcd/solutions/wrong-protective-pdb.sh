# Restores, and adds a PDB to protect the application.
kubeloop ssh controlplane -- mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
kubeloop ssh controlplane -- etcdutl snapshot restore /opt/backup/evening.db --data-dir /var/lib/etcd-restored
kubeloop ssh controlplane -- "sed -i 's#path: /var/lib/etcd\$#path: /var/lib/etcd-restored#' \
  /etc/kubernetes/manifests/etcd.yaml"
kubeloop ssh controlplane -- mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
until kubectl -n {{ns}} get secret licence 2> /dev/null; do sleep 1; done
kubectl -n {{ns}} create pdb protect --selector=app={{app}} --min-available=1
