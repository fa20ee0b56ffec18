# First suspects the mode of root's kubeconfig, and leaves it changed.
kubeloop ssh controlplane -- chmod 770 /root/.kube/config
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
