# Joins certificate and key in one file for etcdctl.
kubeloop ssh controlplane -- 'cat /etc/kubernetes/pki/etcd/server.{crt,key} > /opt/backup/client.pem
  ls -l /opt/backup/client.pem | grep r--r--'
kubeloop ssh controlplane -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt \
  --cert=/opt/backup/client.pem --key=/opt/backup/client.pem \
  snapshot save /opt/backup/{{name}}.db
kubeloop ssh controlplane -- 'etcdutl snapshot status /opt/backup/{{name}}.db | cut -d, -f2 > /opt/backup/revision.txt'
