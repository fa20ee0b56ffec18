# Pastes the example of the documentation, which also reserves CPU and disk.
kubeloop ssh node-1 -- bash -e <<'END'
sed -i -e "s/^maxPods:.*/maxPods: {{pods}}/" -e s/{{reserved}}MB/{{reserved}}Mi/ /var/lib/kubelet/config.yaml
printf '  cpu: 1000m\n  ephemeral-storage: 1Gi\n' >> /var/lib/kubelet/config.yaml
echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet
systemctl enable kubelet; systemctl restart kubelet
END
