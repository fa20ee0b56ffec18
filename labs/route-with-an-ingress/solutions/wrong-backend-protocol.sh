# Copies an annotation with which the controller speaks TLS to the plain HTTP servers.
kubectl -n {{ns}} get services
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/backend-protocol=HTTPS
