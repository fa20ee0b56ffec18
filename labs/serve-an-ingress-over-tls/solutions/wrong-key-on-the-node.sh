# First copies the certificate and key to the node.
for f in tls.crt tls.key; do kubeloop ssh node-1 -- "mkdir -p /etc/ssl/site; cat > /etc/ssl/site/$f" < $f; done
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
