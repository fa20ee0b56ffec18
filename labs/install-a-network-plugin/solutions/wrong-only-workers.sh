# Forgets the taint of the control plane.
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"key":"node.kubernetes.io/not-ready","operator":"Exists"}]}}}}'
