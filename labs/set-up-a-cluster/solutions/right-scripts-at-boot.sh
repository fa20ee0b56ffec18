# Prepares each machine with a script that a service runs at boot.
kubeloop ssh controlplane -- "echo 'sysctl -w net.ipv4.ip_forward=1' > /root/prepare.sh"
kubeloop ssh node-1 -- "echo 'swapoff -a' > /root/prepare.sh"
unit='[Service]\nType=oneshot\nExecStart=/bin/sh /root/prepare.sh\n[Install]\nWantedBy=multi-user.target\n'
for node in controlplane node-1; do
  kubeloop ssh $node -- "printf '$unit' > /etc/systemd/system/prepare.service &&
    systemctl daemon-reload && systemctl enable --now prepare containerd"
done
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config'
kubeloop ssh controlplane -- kubectl apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
