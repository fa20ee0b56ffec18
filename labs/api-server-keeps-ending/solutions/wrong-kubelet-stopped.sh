# Repairs the flag, but leaves the kubelet stopped.
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
kubeloop ssh controlplane -- systemctl stop kubelet
