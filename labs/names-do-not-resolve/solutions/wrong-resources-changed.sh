# Suspects OOM, and leaves CoreDNS with other requests and limits.
kubectl -n kube-system set resources deployment coredns --limits=memory=1Gi --requests=cpu=10m,memory=512Mi
kubectl -n kube-system get pods -l k8s-app=kube-dns
# The log names an unknown directive.
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
# The Service still has no endpoints: its selector fits no pod.
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
