# Leaves site with exact paths, and puts the right rules into another Ingress.
kubectl -n {{ns}} get services
kubectl -n {{ns}} create ingress site2 --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api=api:{{port}}' --rule='{{host}}.example.test/=pages:80'
