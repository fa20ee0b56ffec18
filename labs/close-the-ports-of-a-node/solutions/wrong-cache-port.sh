# Recreates admin with a selector of another app.
kubeloop ssh node-1 -- 'systemctl disable --now vendor-support'
kubectl -n {{ns}} patch deployment cache --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/ports"}]'
kubectl -n {{ns}} delete service admin
kubectl -n {{ns}} expose deployment cache --name admin --port 80 --target-port 6379
