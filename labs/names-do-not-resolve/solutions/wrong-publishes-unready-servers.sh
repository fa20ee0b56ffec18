# Tries to get endpoints by publishing pods that are not ready, and leaves that on.
kubectl -n kube-system patch service kube-dns -p '{"spec":{"publishNotReadyAddresses":true}}'
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
