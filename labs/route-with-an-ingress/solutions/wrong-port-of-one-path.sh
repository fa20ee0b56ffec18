# Adds a path that leads to the port of the container instead of the port of the Service.
kubectl -n {{ns}} create ingress site --class=nginx --rule='{{host}}.example.test/shop*=pages:5678' \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
