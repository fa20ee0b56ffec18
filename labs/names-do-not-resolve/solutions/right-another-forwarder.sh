# Forwards to a public name server, and deletes the pods in place of a restart.
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's|{{typo}} . /etc/resolv.conf|forward . 8.8.8.8|' |
  kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-dns
