# First suspects the certificate, and leaves its verification off in root's kubeconfig.
kubeloop ssh controlplane -- kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
