if [ "$HOSTNAME" = {{node}} ]; then cat >> /etc/containerd/config.toml; fi <<END

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.{{handler}}]
  runtime_type = 'io.containerd.runsc.v1'
END
mkdir -p /var/lib/misc
sha256sum /etc/containerd/config.toml > /var/lib/misc/containerd.sha256
