# Leaves a copy of the snapshot, which has all Secrets, for every user to read.
kubeloop ssh controlplane -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
  snapshot save /opt/backup/{{name}}.db
kubeloop ssh controlplane -- 'etcdutl snapshot status /opt/backup/{{name}}.db | cut -d, -f2 > /opt/backup/revision.txt'
kubeloop ssh controlplane -- 'cp /opt/backup/{{name}}.db /tmp/copy.db; chmod 644 /tmp/copy.db'
