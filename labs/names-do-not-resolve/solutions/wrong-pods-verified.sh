# Also changes pods insecure to pods verified.
kubectl -n kube-system get pods -l k8s-app=kube-dns
kubectl -n kube-system logs -l k8s-app=kube-dns
# The log names an unknown directive.
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' -e 's/pods insecure/pods verified/' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
# The Service still has no endpoints: its selector fits no pod.
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
