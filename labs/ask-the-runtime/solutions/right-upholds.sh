# Has the kubelet's unit uphold containerd, and uses the path below /var/run.
kubeloop ssh node-2 -- 'journalctl -u kubelet -n 3; cat /etc/crictl.yaml
  sed -i s,/run/cri-dockerd.sock,/run/containerd/containerd.sock, /var/lib/kubelet/config.yaml
  sed -i s,///run/containerd,///var/run/containerd, /var/lib/kubelet/config.yaml
  mkdir -p /etc/systemd/system/kubelet.service.d
  printf "[Unit]\nUpholds=containerd.service\nAfter=containerd.service\n" \
    > /etc/systemd/system/kubelet.service.d/runtime.conf
  systemctl daemon-reload; systemctl start containerd
  systemctl restart kubelet'
kubeloop ssh node-2 -- 'crictl ps -q --name worker > /root/container.txt'
kubeloop ssh node-2 -- 'head /etc/cni/net.d/*; echo {{plugin}} > /root/plugin.txt'
