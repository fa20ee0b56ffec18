# Tolerates just the two taints that are there.
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"key":"node.kubernetes.io/not-ready","operator":"Exists"},
  {"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}]}}}}'
