# Selects amd64 nodes, so that a later arm64 node gets no plugin.
kubectl wait nodes --all --for=condition=Ready=false --timeout=2m
kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
kubectl -n kube-system patch ds network-plugin -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/arch: amd64}}}}'
