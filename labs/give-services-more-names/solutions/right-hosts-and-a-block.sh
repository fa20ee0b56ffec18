# Uses the plugin hosts, and a server block of its own for the second domain.
kubectl -n kube-system get configmap coredns -o yaml > coredns-backup.yaml
ip=$(kubectl -n {{ns}} get service web -o jsonpath='{.spec.clusterIP}')
kubectl -n kube-system create configmap coredns --dry-run=client -o yaml --from-literal=Corefile="{{domain}}:53 {
    kubernetes
}
.:53 {
    errors
    health
    ready
    hosts {
       $ip {{alias}}
       fallthrough
    }
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf
    cache 30
    loop
    reload
    loadbalance
}" |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
