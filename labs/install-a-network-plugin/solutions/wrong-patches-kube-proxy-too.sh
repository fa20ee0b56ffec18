# Replaces the tolerations of all DaemonSets, so that kube-proxy no longer runs on a node with another taint.
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin kube-proxy -p '{"spec":{"template":{"spec":{"tolerations":[
  {"key":"node.kubernetes.io/not-ready"}, {"key":"node-role.kubernetes.io/control-plane"}]}}}}'
