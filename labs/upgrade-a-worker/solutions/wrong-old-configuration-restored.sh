# Copies the old configuration back, which the kubelet reads at its next start.
kubectl drain node-1 --ignore-daemonsets
kubeloop ssh node-1 -- 'sed -i s/v1.34/v1.35/ /etc/apt/sources.list.d/kubernetes.list && apt-get update &&
  apt-mark unhold kubeadm kubelet kubectl && apt-get install -y kubeadm=1.35.0-1.1 && kubeadm upgrade node'
kubeloop ssh node-1 -- 'apt-get install -y kubelet=1.35.0-1.1 kubectl=1.35.0-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon node-1
kubectl wait node/node-1 --for=jsonpath='{.status.capacity.pods}'=110 --timeout=2m
kubeloop ssh node-1 -- cp /etc/kubernetes/tmp/kubeadm-kubelet-config/config.yaml /var/lib/kubelet/config.yaml
