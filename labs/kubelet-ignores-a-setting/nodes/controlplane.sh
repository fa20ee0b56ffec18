mkdir -p /var/lib/misc
{ yq -o json . /var/lib/kubelet/config.yaml | jq -S .
  { systemctl cat kubelet; cat /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; } |
    grep -v '^ *#' | grep -oE -e '--[^ "]+' | sort -u
} > /var/lib/misc/kubelet.settings
