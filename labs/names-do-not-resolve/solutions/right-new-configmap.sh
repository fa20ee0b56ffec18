# A new ConfigMap, a new template label for the Service, and three replicas.
kubectl -n kube-system get configmap coredns -o json | jq '.metadata={name:"coredns-v2"}' | sed 's/{{typo}} /forward /' | kubectl -n kube-system create -f -
kubectl -n kube-system get deployment coredns -o json | jq '(.spec.template.spec.volumes[]|select(.configMap).configMap.name)="coredns-v2" | .spec.template.metadata.labels.role="dns" | .spec.replicas=3' | kubectl -n kube-system replace -f -
kubectl -n kube-system rollout status deployment coredns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns,role=dns
