# Fixes both faults, and adds two names that hide no other.
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/^\( *\)errors$/&\n\1rewrite name shop.test web.{{ns}}.svc.cluster.local/' \
    -e 's/^\( *\)ready$/&\n\1hosts {\n\1  192.0.2.1 trial.test\n\1  fallthrough\n\1}/' \
    -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
