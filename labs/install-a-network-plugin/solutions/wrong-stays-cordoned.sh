# Cordons a worker for the installation, and forgets to uncordon it.
kubectl cordon node-1
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
