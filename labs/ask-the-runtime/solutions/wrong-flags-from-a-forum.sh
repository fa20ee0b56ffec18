# Sets the endpoint by flags from a forum, with that post's DNS address and domain.
kubeloop ssh node-2 -- 'journalctl -u kubelet -n 3; cat /etc/crictl.yaml
  echo "KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/containerd/containerd.sock" \
    "--cluster-dns=10.96.0.53 --cluster-domain=k8s.local" > /etc/default/kubelet
  systemctl enable --now containerd
  systemctl restart kubelet'
kubeloop ssh node-2 -- 'crictl ps -q --name worker > /root/container.txt'
kubeloop ssh node-2 -- 'head /etc/cni/net.d/*; echo {{plugin}} > /root/plugin.txt'
