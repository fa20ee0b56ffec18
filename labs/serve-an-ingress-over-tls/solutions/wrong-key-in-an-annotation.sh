# Pastes the key into an annotation of the Ingress, and leaves it there.
kubectl -n {{ns}} annotate ingress site "nginx.ingress.kubernetes.io/ssl-certificate-key=$(cat tls.key)"
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
