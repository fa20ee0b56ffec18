# Leaves the private key in a ConfigMap from a first attempt.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} create configmap site-tls --from-file=tls.crt --from-file=tls.key
