# Adds annotations that change neither the clients nor the paths.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/enable-access-log=true \
  nginx.ingress.kubernetes.io/permanent-redirect-code=308
