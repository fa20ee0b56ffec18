kubectl wait nodes --all --for=condition=Ready=false --timeout=2m
kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
# The plugin must run on nodes with any taint.
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
