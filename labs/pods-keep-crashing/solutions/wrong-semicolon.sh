# Drops the semicolon, so nginx refuses to start.
kubectl -n {{ns}} patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["/usr/sbin/nginx","-g","daemon off"]}]'
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
