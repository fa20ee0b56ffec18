# Keeps kube-proxy's pods at the old version with OnDelete.
kubeloop ssh controlplane -- 'apt-get update && apt-mark unhold kubeadm kubelet kubectl &&
  apt-get install -y kubeadm={{version}}-1.1'
kubeloop ssh controlplane -- 'kubeadm upgrade plan && kubeadm upgrade apply -y v{{version}}'
kubectl drain controlplane --ignore-daemonsets
kubeloop ssh controlplane -- 'apt-get install -y kubelet={{version}}-1.1 kubectl={{version}}-1.1 &&
  apt-mark hold kubeadm kubelet kubectl && systemctl daemon-reload && systemctl restart kubelet'
kubectl uncordon controlplane
kubectl -n kube-system rollout undo daemonset/kube-proxy
kubectl -n kube-system rollout status daemonset/kube-proxy
kubectl -n kube-system patch daemonset kube-proxy -p 'spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}'
kubectl -n kube-system set image daemonset/kube-proxy '*=registry.k8s.io/kube-proxy:v{{version}}'
