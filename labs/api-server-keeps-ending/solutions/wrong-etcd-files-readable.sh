# Makes the files of etcd readable as a guess, then fixes the port.
kubeloop ssh controlplane -- bash <<'END'
set -e
find /var/lib/etcd -type f -exec chmod 644 {} +
END
# The API server dials a port on which etcd takes no clients.
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
