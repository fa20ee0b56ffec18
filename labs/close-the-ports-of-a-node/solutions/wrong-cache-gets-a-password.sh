# Closes the ports, and gives redis a password that no client has.
kubeloop ssh node-1 -- 'ss -ltnp; grep -r {{old}} /etc/systemd/system/*.service'
kubeloop ssh node-1 -- systemctl disable --now vendor-support
kubectl get services,pods -A -o yaml | grep -E '(node|host)Port'
kubectl -n {{ns}} patch service admin -p '{"spec": {"type": "ClusterIP"}}'
kubectl -n {{ns}} patch deployment cache --type=json \
  -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/ports/0/hostPort"}]'
kubectl -n {{ns}} patch deployment cache \
  -p 'spec: {template: {spec: {containers: [{name: redis, args: [redis-server, --requirepass, s3cret]}]}}}'
