# Repairs it, then adds 'logs' (for log) to debug; running pods keep the old configuration, new ones crash.
kubectl -n kube-system get configmap coredns -o yaml | sed -e 's/{{typo}} /forward /' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml | sed -e 's/^\( *\)errors$/&\n\1logs/' | kubectl replace -f -
