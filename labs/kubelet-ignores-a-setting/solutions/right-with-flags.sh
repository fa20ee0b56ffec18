# Takes the settings out of the file, and gives them as flags.
kubeloop ssh node-1 -- bash <<'END'
sed -i '/^maxPods/,$d' /var/lib/kubelet/config.yaml
echo 'KUBELET_EXTRA_ARGS="--max-pods={{pods}} --system-reserved=memory={{reserved}}Mi"' > /etc/default/kubelet
systemctl stop kubelet
systemctl enable --now kubelet
END
