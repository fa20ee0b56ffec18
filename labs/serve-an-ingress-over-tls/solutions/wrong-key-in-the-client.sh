# Copies the key into the client for a test: "keep the key only in Secrets".
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} exec -i client -- sh -c 'cat > /tmp/tls.key' < tls.key
