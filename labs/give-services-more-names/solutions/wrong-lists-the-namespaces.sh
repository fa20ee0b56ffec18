# Rewrites the names in today's namespaces, so Services in a later one get no second name.
kubectl -n kube-system get configmap coredns -o yaml > coredns-backup.yaml
kubectl -n kube-system create configmap coredns --dry-run=client -o yaml --from-literal=Corefile=".:53 {
    errors
    health
    ready
    rewrite name {{alias}} web.{{ns}}.svc.cluster.local
    rewrite name suffix .team-2.svc.{{domain}}. .team-2.svc.cluster.local.
    rewrite name suffix .default.svc.{{domain}}. .default.svc.cluster.local.
    rewrite name suffix .kube-system.svc.{{domain}}. .kube-system.svc.cluster.local.
    rewrite name suffix .{{ns}}.svc.{{domain}}. .{{ns}}.svc.cluster.local.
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
