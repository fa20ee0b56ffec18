# Also gives the worker's kubelet the administrator's kubeconfig.
# The API server dials a port on which etcd takes no clients.
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
kubeloop ssh controlplane -- scp /etc/kubernetes/admin.conf node-1:/etc/kubernetes/kubelet.conf
kubeloop ssh node-1 -- systemctl restart kubelet
