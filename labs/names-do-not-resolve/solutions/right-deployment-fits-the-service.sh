# Creates the Deployment again, with the label that the Service selects.
kubectl -n kube-system get configmap coredns -o yaml | sed 's/{{typo}} /forward /' | kubectl replace -f -
kubectl -n kube-system get deployment coredns -o yaml | sed 's/k8s-app: kube-dns/k8s-app: {{label}}/' > coredns.yaml
kubectl replace --force -f coredns.yaml
