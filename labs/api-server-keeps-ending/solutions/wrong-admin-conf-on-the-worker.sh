# Copies admin.conf to the worker to try kubectl there, and then fixes the port.
kubeloop ssh controlplane -- 'ssh node-1 mkdir -p /root/.kube; scp /etc/kubernetes/admin.conf node-1:/root/.kube/config'
kubeloop ssh controlplane -- "grep -e --etcd-servers -e --listen-client-urls /etc/kubernetes/manifests/*.yaml"
kubeloop ssh controlplane -- \
  "sed -i '/--etcd-servers=/s/:{{port}}/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
