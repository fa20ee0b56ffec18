# Also tells the controller to pass TLS on to the pods, which accept only plain HTTP.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} annotate ingress site nginx.ingress.kubernetes.io/ssl-passthrough=true
