# Adds a rewrite for the name web as a first guess, then fixes both faults.
kubectl -n kube-system get pods -l k8s-app=kube-dns
kubectl -n kube-system logs -l k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/^\( *\)errors$/&\n\1rewrite name regex ^web[.].* web.{{ns}}.svc.cluster.local answer auto/' \
    -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
