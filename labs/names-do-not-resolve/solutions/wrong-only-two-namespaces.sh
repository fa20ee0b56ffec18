# Limits CoreDNS to the namespaces that the task mentions.
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' -e 's/ in-addr.arpa ip6.arpa {/ {\n           namespaces default {{ns}}/' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
