# Keeps pods away with a taint, and forgets it.
kubectl taint node node-1 upgrade=now:NoSchedule
kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data
kubeloop ssh node-1 -- 'sed -i s/v1.34/v1.35/ /etc/apt/sources.list.d/kubernetes.list; apt-get update'
kubeloop ssh node-1 -- 'apt-get install -y --allow-change-held-packages kubeadm=1.35.0-1.1; kubeadm upgrade node'
kubeloop ssh node-1 -- 'apt-get install -y --allow-change-held-packages kubelet=1.35.0-1.1 kubectl=1.35.0-1.1; systemctl daemon-reload; systemctl restart kubelet'
kubectl uncordon node-1
