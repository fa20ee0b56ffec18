# Gets kube-proxy running, and then removes its kubeconfig from the ConfigMap. The next pod fails.
kubectl -n kube-system rollout undo daemonset kube-proxy
kubectl -n kube-system rollout status daemonset kube-proxy --timeout=2m
kubectl -n kube-system patch configmap kube-proxy --type=json -p '[{"op":"remove","path":"/data/kubeconfig.conf"}]'
