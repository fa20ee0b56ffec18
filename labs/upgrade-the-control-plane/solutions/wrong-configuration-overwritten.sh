# Overwrites kubeadm's configuration with one that has only the new version.
kubeloop ssh controlplane -- 'apt-get update && apt-mark unhold kubeadm kubelet kubectl &&
  apt-get install -y kubeadm={{version}}-1.1'
kubeloop ssh controlplane -- 'kubeadm upgrade plan && kubeadm upgrade apply -y v{{version}}'
kubectl drain controlplane --ignore-daemonsets
kubeloop ssh controlplane -- 'apt-get install -y kubelet={{version}}-1.1 kubectl={{version}}-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon controlplane
kubectl -n kube-system patch configmap kubeadm-config -p '{"data":{"ClusterConfiguration":
  "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v{{version}}\n"}}'
