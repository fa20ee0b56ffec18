# Suspects stale answers, and leaves the cache and the TTL at one second.
kubectl -n kube-system get pods -l k8s-app=kube-dns
kubectl -n kube-system logs -l k8s-app=kube-dns
# The log names an unknown directive.
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /; s/cache 30/cache 1/; s/ttl 30/ttl 1/' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
# The Service still has no endpoints: its selector fits no pod.
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
