# Points a client at a CoreDNS pod, then repairs kube-proxy.
ip=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}')
kubectl -n {{ns}} exec daemonset/client -- \
  sh -c "sed 's/^nameserver.*/nameserver $ip/' /etc/resolv.conf > /tmp/r; cat /tmp/r > /etc/resolv.conf"
kubectl -n kube-system logs -l k8s-app=kube-proxy
# shellcheck disable=SC2016
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf",
    "--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
