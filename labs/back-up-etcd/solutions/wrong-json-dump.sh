# Looks for the revision in a JSON dump of all keys, which stays in /tmp with mode 644.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/pki/etcd
  etcdctl --cacert ca.crt --cert server.crt --key server.key get / --prefix -w json > /tmp/etcd.json'
kubeloop ssh controlplane -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key \
  snapshot save /opt/backup/{{name}}.db
kubeloop ssh controlplane -- 'etcdutl snapshot status /opt/backup/{{name}}.db | cut -d, -f2 > /opt/backup/revision.txt'
