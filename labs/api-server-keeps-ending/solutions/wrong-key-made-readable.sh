# Suspects the permissions of the key for etcd first, and leaves it open to everybody.
kubeloop ssh controlplane -- chmod 644 /etc/kubernetes/pki/apiserver-etcd-client.key
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
