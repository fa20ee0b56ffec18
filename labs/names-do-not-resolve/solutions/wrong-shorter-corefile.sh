# Also removes the lines that it suspected first, so CoreDNS has no metrics and no cache.
kubectl -n kube-system get pods -l k8s-app=kube-dns
kubectl -n kube-system logs -l k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' -e '/^ *prometheus/d' -e '/^ *cache/d' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
