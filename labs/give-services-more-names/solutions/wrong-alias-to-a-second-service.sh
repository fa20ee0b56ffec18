# Points the name at a new Service for the same pods, instead of the Service web.
kubectl -n {{ns}} expose deployment web --name=alias --port=80 --target-port=5678
kubectl -n kube-system get configmap coredns -o yaml > coredns-backup.yaml
kubectl -n kube-system create configmap coredns --dry-run=client -o yaml --from-literal=Corefile=".:53 {
    errors
    health
    ready
    rewrite name {{alias}} alias.{{ns}}.svc.cluster.local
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
# Without a restart, the change takes up to a minute and a half.
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
