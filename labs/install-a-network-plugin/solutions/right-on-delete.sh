# Uses OnDelete, and tolerates the taints one at a time.
kubectl wait nodes --all --for=condition=Ready=false --timeout=2m
kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch ds network-plugin -p 'spec: {updateStrategy: {type: OnDelete, rollingUpdate: null},
  template: {spec: {tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]}}}'
kubectl wait node/node-1 node/node-2 --for=condition=Ready --timeout=2m
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
