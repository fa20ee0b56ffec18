# Also archives the data directory.
kubeloop ssh controlplane -- 'tar -czf /opt/backup/etcd-data.tar.gz -C /var/lib etcd
  ls -l /opt/backup/etcd-data.tar.gz | grep r--r--'
kubeloop ssh controlplane -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
  snapshot save /opt/backup/{{name}}.db
kubeloop ssh controlplane -- 'etcdutl snapshot status /opt/backup/{{name}}.db | cut -d, -f2 > /opt/backup/revision.txt'
