# A default backend also answers for other hosts.
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --default-backend=pages:80
