# etcd's manifest has its address and its certificates.
kubeloop ssh controlplane -- grep -e -file= -e listen-client /etc/kubernetes/manifests/etcd.yaml
kubeloop ssh controlplane -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
  snapshot save /opt/backup/{{name}}.db
# The columns are hash, revision, keys and size.
kubeloop ssh controlplane -- 'etcdutl snapshot status /opt/backup/{{name}}.db | cut -d, -f2 > /opt/backup/revision.txt'
kubeloop ssh controlplane -- cat /opt/backup/revision.txt
