# Without an API server, ask the container runtime on the node.
kubeloop ssh controlplane -- crictl ps -a --name kube-apiserver
kubeloop ssh controlplane -- 'crictl logs $(crictl ps -aq --name kube-apiserver | head -n 1); true'
# The log names a flag that does not exist.
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=/--authorization-mode=/' /etc/kubernetes/manifests/kube-apiserver.yaml"
# The kubelet starts the API server again by itself.
until kubectl get --raw /readyz; do sleep 1; done
