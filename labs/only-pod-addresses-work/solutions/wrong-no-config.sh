# drops the config file and all its settings
kubectl -n kube-system patch daemonset kube-proxy --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["/usr/local/bin/kube-proxy","--kubeconfig=/var/lib/kube-proxy/kubeconfig.conf","--hostname-override=$(NODE_NAME)"]}]'
kubectl -n kube-system rollout status daemonset kube-proxy --timeout=2m
