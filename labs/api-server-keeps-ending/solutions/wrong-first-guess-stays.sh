# Lists the right port, but keeps a wrong first guess beside it.
kubeloop ssh controlplane -- \
  "sed -i '/--etcd-servers=/s#:{{port}}#:2379,https://127.0.0.1:2381#' /etc/kubernetes/manifests/kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
