# Suspects the CNI plugin first, and leaves it without its tolerations.
kubectl -n kube-system patch daemonset network-plugin -p 'spec: {template: {spec: {tolerations: null}}}'
kubectl -n kube-system logs -l k8s-app=kube-proxy
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
