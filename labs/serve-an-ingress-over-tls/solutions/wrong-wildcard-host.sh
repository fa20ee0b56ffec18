# Copies the name in the certificate into the rule, and so serves every host of the domain.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} patch ingress site --type=json -p '
- {op: replace, path: /spec/rules/0/host, value: "*.example.test"}
- {op: add, path: /spec/tls/0/hosts/-, value: "*.example.test"}'
