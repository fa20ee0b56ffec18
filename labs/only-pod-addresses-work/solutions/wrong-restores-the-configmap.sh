# Renames the key until kube-proxy runs, and then renames it back. The next pod fails again.
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/^  config.conf:/  {{file}}:/' | kubectl replace -f -
kubectl -n kube-system rollout restart daemonset kube-proxy
kubectl -n kube-system rollout status daemonset kube-proxy
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/^  {{file}}:/  config.conf:/' | kubectl replace -f -
