# Mounts a new ConfigMap that has the missing file, but not all its settings.
kubectl -n kube-system get configmap kube-proxy -o yaml |
  sed -e 's/^  config.conf:/  {{file}}:/' -e 's/^  name: kube-proxy/  name: fixed/' -e '/^    clusterCIDR/d' |
  kubectl create -f -
kubectl -n kube-system patch daemonset kube-proxy -p '
spec: {template: {spec: {volumes: [{name: kube-proxy, configMap: {name: fixed}}]}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
