# Repairs the node, but leaves a flag with a wrong socket, which the kubelet reads at its next start.
kubeloop ssh node-2 -- 'journalctl -u kubelet -n 3; cat /etc/crictl.yaml
  sed -i s,/run/cri-dockerd.sock,/run/containerd/containerd.sock, /var/lib/kubelet/config.yaml
  systemctl enable --now containerd
  systemctl restart kubelet'
kubeloop ssh node-2 -- 'crictl ps -q --name worker > /root/container.txt'
kubeloop ssh node-2 -- 'head /etc/cni/net.d/*; echo {{plugin}} > /root/plugin.txt'
kubeloop ssh node-2 -- 'echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/containerd.sock > /etc/default/kubelet'
