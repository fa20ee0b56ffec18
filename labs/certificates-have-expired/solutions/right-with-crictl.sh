# Stops the containers, which the kubelet starts again, and links root's kubeconfig.
kubeloop ssh controlplane -- 'kubeadm certs renew all && ln -sf /etc/kubernetes/admin.conf /root/.kube/config &&
  crictl ps | grep -E "etcd|kube-(api|sch|con)" | cut -c1-13 | xargs -r crictl stop'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
