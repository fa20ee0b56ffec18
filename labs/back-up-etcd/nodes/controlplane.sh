mkdir -p /opt/backup
chmod 700 /var/lib/etcd
chmod 600 /var/lib/etcd/member/snap/db
