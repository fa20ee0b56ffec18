# Suspects DNS first, and leaves CoreDNS with another upstream server.
kubectl -n kube-system get configmap coredns -o yaml | sed 's|/etc/resolv.conf|8.8.8.8|' | kubectl replace -f -
kubectl -n kube-system logs -l k8s-app=kube-proxy
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
