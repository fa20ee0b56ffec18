# Puts the old Corefile back. The running pods reject it, but their replacements will crash.
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml | sed 's/forward /{{typo}} /' | kubectl replace -f -
