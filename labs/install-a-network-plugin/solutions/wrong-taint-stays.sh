# Keeps pods off a worker during the installation, and forgets the taint.
kubectl taint node node-1 network=new:NoSchedule
kubectl wait nodes --all --for=condition=Ready=false --timeout=2m
kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
