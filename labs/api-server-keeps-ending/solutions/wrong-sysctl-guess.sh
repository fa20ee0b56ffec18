# Tries kernel settings first, and then fixes the port.
kubeloop ssh controlplane -- sysctl -w net.bridge.bridge-nf-call-iptables=0
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
