# Labels the pods to fit the Service. They leave their Deployment, and nothing would replace them.
kubectl -n kube-system get pods -l k8s-app=kube-dns
kubectl -n kube-system logs -l k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
while kubectl -n kube-system get pods -o yaml | grep deletionTimestamp; do sleep 1; done
kubectl -n kube-system label pods -l k8s-app=kube-dns k8s-app={{label}} --overwrite
