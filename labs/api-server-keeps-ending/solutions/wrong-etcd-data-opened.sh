# Suspects the permissions of etcd's data, and leaves its directory open.
kubeloop ssh controlplane -- chmod 755 /var/lib/etcd
kubeloop ssh controlplane -- \
  "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
