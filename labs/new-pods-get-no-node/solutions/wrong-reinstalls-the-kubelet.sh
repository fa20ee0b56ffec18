# Upgrades the kubelet's package on the way.
kubeloop ssh controlplane -- 'apt-get update && apt-get install -y --allow-change-held-packages kubelet'
kubeloop ssh controlplane -- systemctl restart kubelet
kubectl -n kube-system get pods -l tier=control-plane
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
