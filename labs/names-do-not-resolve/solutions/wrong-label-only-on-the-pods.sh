# Selects the name servers by a new label, which their replacements will not have.
kubectl -n kube-system get configmap coredns -o yaml | sed 's/{{typo}} /forward /' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
while kubectl -n kube-system get pods -o yaml | grep deletionTimestamp; do sleep 1; done
kubectl -n kube-system label pods -l k8s-app=kube-dns role=dns
kubectl -n kube-system set selector service kube-dns role=dns
