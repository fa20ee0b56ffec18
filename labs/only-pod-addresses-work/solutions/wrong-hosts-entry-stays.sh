# Leaves the address of the pod in a client's /etc/hosts.
ip=$(kubectl -n {{ns}} get pods -l app=web -o jsonpath='{.items[0].status.podIP}')
kubectl -n {{ns}} exec daemonset/client -- sh -c "echo $ip web >> /etc/hosts"
kubectl -n kube-system logs -l k8s-app=kube-proxy
# The ConfigMap has the key config.conf, not {{file}}.
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf",
    "--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
