# Opens the new block too early, so that the old one loses its last plugins.
kubectl -n kube-system get configmap coredns -o yaml > coredns-backup.yaml
kubectl -n kube-system create configmap coredns --dry-run=client -o yaml --from-literal=Corefile=".:53 {
    errors
    health
    ready
    rewrite name {{alias}} web.{{ns}}.svc.cluster.local
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf
}
{{domain}}:53 {
    kubernetes {{domain}}
    cache 30
    loop
    reload
    loadbalance
}" |
  kubectl replace -f -
# Without a restart, the change takes up to a minute and a half.
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
