# etcd also takes clients at the address of the node.
kubeloop ssh controlplane -- "sed -i '/--etcd-servers=/s#=.*#=https://172.18.0.1:2379#' /etc/kubernetes/manifests/kube-apiserver.yaml"
