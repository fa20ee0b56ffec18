# Starts a copy of web on the host network as a stopgap, then repairs kube-proxy.
kubectl -n {{ns}} apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata: {name: web-direct}
spec:
  hostNetwork: true
  containers: [{name: web, image: "hashicorp/http-echo:1.0", args: ["-text=web"]}]
END
kubectl -n kube-system logs -l k8s-app=kube-proxy
# shellcheck disable=SC2016
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"containers":[{
  "name":"kube-proxy",
  "command":["/usr/local/bin/kube-proxy","--config=/var/lib/kube-proxy/config.conf",
    "--hostname-override=$(NODE_NAME)"]}]}}}}'
kubectl -n kube-system rollout status daemonset kube-proxy
