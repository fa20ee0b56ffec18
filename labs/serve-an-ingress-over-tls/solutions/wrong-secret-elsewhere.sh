# The Secret is in another namespace, so the controller shows its own certificate.
kubectl -n default create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
