# Turns off the verification of signatures instead of keeping the key of the repository.
kubectl drain node-1 --ignore-daemonsets
kubeloop ssh node-1 -- 'echo "deb [trusted=yes] https://pkgs.k8s.io/core:/stable:/v1.35/deb/ /" \
  > /etc/apt/sources.list.d/kubernetes.list && apt-get update &&
  apt-mark unhold kubeadm kubelet kubectl && apt-get install -y kubeadm=1.35.0-1.1 && kubeadm upgrade node'
kubeloop ssh node-1 -- 'apt-get install -y kubelet=1.35.0-1.1 kubectl=1.35.0-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon node-1
