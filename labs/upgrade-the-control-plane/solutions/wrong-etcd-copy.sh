# Leaves a copy of the old etcd manifest among the manifests.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak'
kubeloop ssh controlplane -- 'apt-get update && apt-mark unhold kubeadm kubelet kubectl &&
  apt-get install -y kubeadm={{version}}-1.1'
kubeloop ssh controlplane -- 'kubeadm upgrade plan && kubeadm upgrade apply -y v{{version}}'
kubectl drain controlplane --ignore-daemonsets
kubeloop ssh controlplane -- 'apt-get install -y kubelet={{version}}-1.1 kubectl={{version}}-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon controlplane
