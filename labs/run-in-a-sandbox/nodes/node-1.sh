mkdir -p /var/lib/misc
sha256sum /etc/containerd/config.toml > /var/lib/misc/containerd.sha256
