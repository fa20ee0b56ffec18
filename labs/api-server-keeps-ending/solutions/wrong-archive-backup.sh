# Leaves a compressed backup in the manifests directory.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/manifests && tar czf backup.tar.gz *.yaml'
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
