# Sets the pull policy to Never once the plugin runs.
kubectl wait nodes --all --for=condition=Ready=false --timeout=2m
kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
kubectl wait nodes --all --for=condition=Ready --timeout=3m
kubectl -n kube-system patch daemonset network-plugin -p '
spec: {template: {spec: {containers: [{name: network-plugin, imagePullPolicy: Never}]}}}'
kubectl -n kube-system rollout status daemonset network-plugin --timeout=5m
