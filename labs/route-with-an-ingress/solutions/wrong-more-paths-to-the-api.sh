# Also sends a path that only begins like /api to that Service.
kubectl -n {{ns}} get services
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80' \
  --rule='{{host}}.example.test/api-v2*=api:{{port}}'
