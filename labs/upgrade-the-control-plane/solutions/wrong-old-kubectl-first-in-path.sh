# Saves the old kubectl in /usr/local/bin, and upgrades.
kubeloop ssh controlplane -- cp /usr/bin/kubectl /usr/local/bin/kubectl
kubeloop ssh controlplane -- 'apt-get update && apt-mark unhold kubeadm kubelet kubectl &&
  apt-get install -y kubeadm={{version}}-1.1'
kubeloop ssh controlplane -- 'kubeadm upgrade plan && kubeadm upgrade apply -y v{{version}}'
kubectl drain controlplane --ignore-daemonsets
kubeloop ssh controlplane -- 'apt-get install -y kubelet={{version}}-1.1 kubectl={{version}}-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon controlplane
