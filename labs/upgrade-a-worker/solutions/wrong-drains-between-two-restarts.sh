# Starts the new kubelet under the running pod, and again after it has drained the node.
kubeloop ssh node-1 -- 'sed -i s/v1.34/v1.35/ /etc/apt/sources.list.d/kubernetes.list && apt-get update &&
  apt-get install -y --allow-change-held-packages kubeadm=1.35.0-1.1 kubelet=1.35.0-1.1 && systemctl restart kubelet'
until kubectl get node node-1 | grep -q v1.35; do sleep 1; done
sleep 2    # the timestamps of Events have whole seconds
kubectl drain node-1 --ignore-daemonsets
kubeloop ssh node-1 -- 'kubeadm upgrade node && systemctl restart kubelet'
kubectl uncordon node-1
