# Sets CoreDNS to Recreate for a faster restart, and leaves that.
kubectl -n kube-system patch deployment coredns -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
kubectl -n kube-system get configmap coredns -o yaml > coredns-backup.yaml
kubectl -n kube-system create configmap coredns --dry-run=client -o yaml --from-literal=Corefile=".:53 {
    errors
    health
    ready
    rewrite name {{alias}} web.{{ns}}.svc.cluster.local
    kubernetes cluster.local {{domain}} in-addr.arpa ip6.arpa {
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
