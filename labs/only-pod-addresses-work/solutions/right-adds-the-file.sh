# Gives the ConfigMap the key that the flag names.
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/^  config.conf:/  {{file}}:/' | kubectl replace -f -
kubectl -n kube-system rollout restart daemonset kube-proxy
kubectl -n kube-system rollout status daemonset kube-proxy
