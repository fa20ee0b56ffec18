# retypes the command without --hostname-override
kubectl -n kube-system patch daemonset kube-proxy --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf"]}]'
kubectl -n kube-system rollout status daemonset kube-proxy --timeout=2m
