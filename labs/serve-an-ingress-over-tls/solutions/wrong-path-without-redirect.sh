# Adds an Ingress that serves one path without the redirect.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} create ingress health --class=nginx --rule='{{host}}.example.test/health*=pages:80' \
  --annotation=nginx.ingress.kubernetes.io/ssl-redirect=false
