# No API server may run while its store is exchanged.
kubeloop ssh controlplane -- mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
# A restore needs a new directory. Then let the volume of etcd lead there.
kubeloop ssh controlplane -- etcdutl snapshot restore /opt/backup/evening.db --data-dir /var/lib/etcd-restored
kubeloop ssh controlplane -- "sed -i 's#path: /var/lib/etcd\$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
kubeloop ssh controlplane -- mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
until kubectl -n {{ns}} get secret licence; do sleep 1; done
# The status in the snapshot is old, and the controllers need a moment to list again. A rollout shows that they work.
kubectl -n {{ns}} rollout restart deployment/{{app}}
kubectl -n {{ns}} rollout status deployment/{{app}} --timeout=2m
