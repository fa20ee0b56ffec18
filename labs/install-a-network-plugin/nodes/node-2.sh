rm -f /etc/cni/net.d/* /root/network-plugin.yaml
