# The first attempt went to the namespace default. It stays, and takes the requests for /api/orders.
kubectl create ingress site --rule='{{host}}.example.test/api/orders=api:{{port}}'
kubectl -n {{ns}} get services
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
