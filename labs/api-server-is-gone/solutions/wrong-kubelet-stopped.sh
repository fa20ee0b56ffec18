# Fixes the flag, and leaves the kubelet stopped.
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=/--authorization-mode=/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
kubeloop ssh controlplane -- systemctl stop kubelet
