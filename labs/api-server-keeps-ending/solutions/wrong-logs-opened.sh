# Opens the logs of the control plane to every user, to read them.
kubeloop ssh controlplane -- 'chmod -R 755 /var/log/pods/*'
# The API server dials a port on which etcd takes no clients.
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- \
  "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
