# Stores a wrong port for the API server after kube-proxy has started. The next pod fails.
kubectl -n kube-system logs -l k8s-app=kube-proxy
# The ConfigMap has the key config.conf, not {{file}}.
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/:6443/:6444/' | kubectl replace -f -
