# Makes the manifest readable for all to look at it (a changed file permission)
kubeloop ssh controlplane -- "stat -c %a /etc/kubernetes/manifests/kube-apiserver.yaml; chmod 644 /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
