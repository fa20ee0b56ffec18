echo 'etcd:x:998:998::/var/lib/etcd:/usr/sbin/nologin' >> /etc/passwd
echo 'etcd:x:998:' >> /etc/group
chmod 755 /var/lib/etcd
