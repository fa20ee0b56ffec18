# Starts containerd, which stays disabled.
kubeloop ssh node-2 -- '
  sed -i s,/run/cri-dockerd.sock,/run/containerd/containerd.sock, /var/lib/kubelet/config.yaml
  systemctl start containerd; systemctl restart kubelet
  crictl ps -q --name worker > /root/container.txt; echo {{plugin}} > /root/plugin.txt'
