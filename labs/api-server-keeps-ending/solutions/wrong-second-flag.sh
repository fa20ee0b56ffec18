# Adds a second --etcd-servers, and leaves the faulty one.
kubeloop ssh controlplane -- "sed -i 's,^\( *\)- --etcd-servers=.*,&\n\1- --etcd-servers=https://127.0.0.1:2379,' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
