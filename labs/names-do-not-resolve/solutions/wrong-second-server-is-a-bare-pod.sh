# Keeps one replica, and adds a pod that nothing would replace.
kubectl -n kube-system get pods -l k8s-app=kube-dns
kubectl -n kube-system logs -l k8s-app=kube-dns
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e 's/{{typo}} /forward /' |
  kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system scale deployment coredns --replicas=1
kubectl -n kube-system get deployment coredns -o json |
  jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "spare", labels: {"k8s-app": "kube-dns"}},
    spec: .spec.template.spec}' |
  kubectl -n kube-system create -f -
