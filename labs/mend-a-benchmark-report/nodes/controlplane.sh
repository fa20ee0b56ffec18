mkdir -p /var/lib/misc
cp /var/lib/kubelet/config.yaml /var/lib/misc
{ systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env; } > /var/lib/misc/kubelet.flags
echo 'etcd:x:998:998::/var/lib/etcd:/usr/sbin/nologin' >> /etc/passwd
echo 'etcd:x:998:' >> /etc/group
chmod 755 /var/lib/etcd
# An etcd that has lost its data restarts with a new member directory, but without this file.
touch /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal
