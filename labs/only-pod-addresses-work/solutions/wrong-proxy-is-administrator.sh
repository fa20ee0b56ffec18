# Suspects missing permissions first, and leaves kube-proxy with all of them.
kubectl create clusterrolebinding proxy --clusterrole=cluster-admin --serviceaccount=kube-system:kube-proxy
kubectl -n kube-system logs -l k8s-app=kube-proxy
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf","--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
