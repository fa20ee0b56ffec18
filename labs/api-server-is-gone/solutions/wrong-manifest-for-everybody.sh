# Makes the manifest writable for every user in order to edit it.
kubeloop ssh controlplane -- chmod 666 /etc/kubernetes/manifests/kube-apiserver.yaml
kubeloop ssh controlplane -- crictl ps -a --name kube-apiserver
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=/--authorization-mode=/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
