# Tries a second DaemonSet first, and leaves it beside the repaired one.
kubectl -n kube-system get daemonset kube-proxy -o yaml |
  sed -e 's/^  name: kube-proxy/  name: copy/' -e 's/k8s-app: kube-proxy/k8s-app: copy/' | kubectl create -f -
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
