# Installs the plugin, then overwrites its file on node-1 with a bridge configuration.
kubectl wait nodes --all --for=condition=Ready=false --timeout=2m
kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
kubectl apply -f network-plugin.yaml
kubectl -n kube-system patch daemonset network-plugin -p '{"spec":{"template":{"spec":{"tolerations":[
  {"operator":"Exists"}]}}}}'
kubectl wait nodes --all --for=condition=Ready --timeout=3m
kubeloop ssh node-1 -- 'cat > /etc/cni/net.d/10-kubeloop.conflist' <<END
{"cniVersion":"1.0.0","name":"mynet",
 "plugins":[{"type":"bridge","bridge":"cni0","ipam":{"type":"host-local","subnet":"10.22.0.0/16"}}]}
END
