# Runs a corrected copy of kube-proxy, and leaves the original crashing.
kubectl -n kube-system get daemonset kube-proxy -o yaml |
  sed -e 's/^  name: kube-proxy/  name: copy/' -e 's/k8s-app: kube-proxy/k8s-app: copy/' \
    -e 's,kube-proxy/{{file}},kube-proxy/config.conf,' | kubectl create -f -
kubectl -n kube-system rollout status daemonset copy
