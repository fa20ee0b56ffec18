# Keeps the snapshot in /tmp, and only links it.
kubeloop ssh controlplane -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
  snapshot save /opt/backup/{{name}}.db
kubeloop ssh controlplane -- 'etcdutl snapshot status /opt/backup/{{name}}.db | cut -d, -f2 > /opt/backup/revision.txt'
kubeloop ssh controlplane -- 'mv /opt/backup/{{name}}.db /tmp/; ln -s /tmp/{{name}}.db /opt/backup/'
