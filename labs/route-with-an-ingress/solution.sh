kubectl -n {{ns}} get services
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
