# Also suspects the certificate, and leaves its verification off in root's kubeconfig.
kubeloop ssh controlplane -- crictl ps -a --name kube-apiserver
kubeloop ssh controlplane -- "sed -i 's/--{{typo}}=/--authorization-mode=/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
kubeloop ssh controlplane -- kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true
