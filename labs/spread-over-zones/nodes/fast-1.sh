files='/var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet'
for node in fast-1 fast-2 fast-3 plain-1 plain-2; do
  ssh $node "mkdir -p /var/lib/misc && sha256sum $files > /var/lib/misc/kubelet.sha256"
done
