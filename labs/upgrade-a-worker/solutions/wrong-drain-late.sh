# Starts the new kubelet under the pod, notices, drains, and repeats the steps with a reinstall.
kubeloop ssh node-1 -- 'sed -i s/v1.34/v1.35/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-mark unhold kubeadm kubelet kubectl'
kubeloop ssh node-1 -- 'apt-get install -y kubeadm=1.35.0-1.1 kubelet=1.35.0-1.1 && systemctl restart kubelet'
sleep 20
kubectl drain node-1 --ignore-daemonsets
sleep 10
kubeloop ssh node-1 -- 'kubeadm upgrade node && apt-get install -y --reinstall kubelet=1.35.0-1.1 && systemctl daemon-reload && systemctl restart kubelet'
sleep 10
kubectl uncordon node-1
