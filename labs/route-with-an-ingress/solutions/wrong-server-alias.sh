# Serves a second host through an annotation of ingress-nginx.
kubectl -n {{ns}} get services
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/server-alias=www.example.test
