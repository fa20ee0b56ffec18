# Uses etcdctl in the pod of etcd, with another certificate, and fetches the file from its volume.
kubectl -n kube-system exec etcd-controlplane -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key \
  snapshot save /var/lib/etcd/copy.db
kubeloop ssh controlplane -- mv /var/lib/etcd/copy.db /opt/backup/{{name}}.db
kubeloop ssh controlplane -- etcdutl snapshot status /opt/backup/{{name}}.db -w json |
  sed 's/.*"revision":\([0-9]*\).*/\1/' | kubeloop ssh controlplane -- 'cat > /opt/backup/revision.txt'
