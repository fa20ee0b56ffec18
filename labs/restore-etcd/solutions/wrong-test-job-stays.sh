# Tests the controllers with a Job, and leaves it.
kubeloop ssh controlplane -- mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
kubeloop ssh controlplane -- etcdutl snapshot restore /opt/backup/evening.db --data-dir /var/lib/etcd-restored
kubeloop ssh controlplane -- "sed -i 's#path: /var/lib/etcd\$#path: /var/lib/etcd-restored#' \
  /etc/kubernetes/manifests/etcd.yaml"
kubeloop ssh controlplane -- mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
until kubectl -n {{ns}} get secret licence 2> /dev/null; do sleep 1; done
kubectl create job trial --image=busybox:1.36 -- true
