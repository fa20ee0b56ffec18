# Leaves a test pod that has the key in a variable.
kubectl -n {{ns}} run tls-test --image=nginx:1.27 --env="TLS_KEY=$(cat tls.key)"
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
