# Also adds flags that it found in a forum.
kubectl -n kube-system logs -l k8s-app=kube-proxy
# The ConfigMap has the key config.conf, not {{file}}.
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf",
    "--proxy-mode=ipvs","--masquerade-all=true","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
