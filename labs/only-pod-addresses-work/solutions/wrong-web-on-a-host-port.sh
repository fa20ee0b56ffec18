# Leaves a workaround that publishes web on its node.
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, ports: [{containerPort: 5678, hostPort: 80}]}]}}}'
kubectl -n kube-system logs -l k8s-app=kube-proxy
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
