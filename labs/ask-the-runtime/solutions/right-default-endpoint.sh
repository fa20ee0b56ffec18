# Removes the broken line, and lets the kubelet pull in containerd through a link.
kubeloop ssh node-2 -- 'sed -i /containerRuntimeEndpoint/d /var/lib/kubelet/config.yaml
  mkdir -p /etc/systemd/system/kubelet.service.wants
  ln -s /usr/lib/systemd/system/containerd.service /etc/systemd/system/kubelet.service.wants/
  systemctl daemon-reload; systemctl start containerd; systemctl restart kubelet'
kubeloop ssh node-2 -- 'crictl ps -q --name worker > /root/container.txt'
kubeloop ssh node-2 -- 'head /etc/cni/net.d/*; echo {{plugin}} > /root/plugin.txt'
