# Lets the volume give the file the name that the flag expects.
kubectl -n kube-system patch daemonset kube-proxy -p '
spec: {template: {spec: {volumes: [{name: kube-proxy, configMap: {items: [
  {key: config.conf, path: {{file}}}, {key: kubeconfig.conf, path: kubeconfig.conf}]}}]}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
