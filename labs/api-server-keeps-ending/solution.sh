# Without an API server, ask the container runtime on the node.
kubeloop ssh controlplane -- 'crictl logs --tail 5 $(crictl ps -aq --name kube-apiserver | head -n 1); true'
# The API server dials a port on which etcd takes no clients.
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
# The kubelet starts the API server again by itself.
until kubectl get --raw /readyz; do sleep 1; done
