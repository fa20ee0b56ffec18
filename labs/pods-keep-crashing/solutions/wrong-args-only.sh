# moves the options to args without a program; the entrypoint fails
kubectl -n {{ns}} patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"},{"op":"add","path":"/spec/template/spec/containers/0/args","value":["-g","daemon off;"]}]'
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
