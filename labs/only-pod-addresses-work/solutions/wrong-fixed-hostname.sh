# Adds a second flag that gives every kube-proxy the name of one node.
kubectl -n kube-system logs -l k8s-app=kube-proxy
# shellcheck disable=SC2016  # The kubelet expands the variable.
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)","--hostname-override=node-1"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
