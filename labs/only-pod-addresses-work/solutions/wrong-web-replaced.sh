# Suspects the application first, and leaves it with another response.
kubectl -n {{ns}} patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, args: [-text=test]}]}}}'
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/^  config.conf:/  {{file}}:/' | kubectl replace -f -
kubectl -n kube-system rollout restart daemonset kube-proxy
kubectl -n kube-system rollout status daemonset kube-proxy
