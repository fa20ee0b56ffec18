# Raises the memory limit, but also requests more CPU than is allowed.
kubectl -n {{ns}} describe pods
kubectl -n {{ns}} patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi --requests=cpu=2
