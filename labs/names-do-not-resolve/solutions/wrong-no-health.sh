# Repairs everything, then removes health and ready from the Corefile. New pods will fail their probes.
kubectl -n kube-system get configmap coredns -o yaml | sed 's/{{typo}} /forward /' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o json |
  jq '.data.Corefile |= (split("\n") | map(select(test("^ *(health|ready)$") | not)) | join("\n"))' |
  kubectl replace -f -
