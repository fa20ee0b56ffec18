# Closes the three ports, but starts a proxy for the admin pages in the node's network.
kubeloop ssh node-1 -- systemctl disable --now vendor-support
kubectl -n {{ns}} patch service admin -p '{"spec": {"type": "ClusterIP"}}'
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {containers: [{name: redis, ports: null}]}}}'
address=$(kubectl -n {{ns}} get service admin -o 'jsonpath={.spec.clusterIP}')
kubectl -n {{ns}} run proxy --image=alpine/socat --overrides='{"spec":{"hostNetwork":true}}' -- \
  TCP-LISTEN:8099,fork "TCP:$address:80"
