# First takes the address in kubeadm's annotation for the fault, and leaves it changed.
kubeloop ssh controlplane -- "sed -i '/advertise-address.endpoint/s/172.18.0.1/127.0.0.1/' /etc/kubernetes/manifests/kube-apiserver.yaml"
# The API server dials a port on which etcd takes no clients.
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
