# Records the settings of each node, without comments and formatting.
mkdir -p /var/lib/misc
cat > /var/lib/misc/settings.sh <<'END'
for file in /var/lib/kubelet/config.yaml /etc/kubernetes/kubelet.conf; do yq -o json . $file | jq -S .; done
cat /etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env /etc/containerd/config.toml /etc/kubernetes/manifests/* \
  /usr/lib/systemd/system/kubelet.service.d/*.conf /etc/systemd/system/kubelet.service.d/*.conf 2> /dev/null |
  grep -vE '^ *(#|$)'
END
for node in fast-1 general-1; do ssh $node sh < /var/lib/misc/settings.sh > /var/lib/misc/$node.settings; done
