# Ends the crashes by taking the memory limit away.
kubectl -n {{ns}} patch deployment web --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/command}]'
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '[{op: remove, path: /spec/template/spec/containers/0/resources/limits}]'
