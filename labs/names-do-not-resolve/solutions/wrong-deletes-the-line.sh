# Removes the line with the typing error, so that nobody answers for public names.
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e '/{{typo}} /d' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
