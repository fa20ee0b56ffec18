# Also upgrades the worker's kubelet, and downgrades it again.
kubeloop ssh controlplane -- 'apt-get update && apt-mark unhold kubeadm kubelet kubectl &&
  apt-get install -y kubeadm={{version}}-1.1'
kubeloop ssh controlplane -- 'kubeadm upgrade plan && kubeadm upgrade apply -y v{{version}}'
kubectl drain controlplane --ignore-daemonsets
kubeloop ssh controlplane -- 'apt-get install -y kubelet={{version}}-1.1 kubectl={{version}}-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon controlplane
kubeloop ssh node-1 -- 'apt-get update && apt-mark unhold kubelet &&
  apt-get install -y --allow-downgrades kubelet={{version}}-1.1 && apt-mark hold kubelet &&
  systemctl daemon-reload && systemctl restart kubelet'
sleep 30
kubeloop ssh node-1 -- 'apt-get update && apt-mark unhold kubelet &&
  apt-get install -y --allow-downgrades kubelet=1.35.0-1.1 && apt-mark hold kubelet && systemctl daemon-reload &&
  systemctl restart kubelet'
sleep 30
