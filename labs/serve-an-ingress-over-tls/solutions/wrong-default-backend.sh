# Also adds a default backend, which serves the site under every host.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} patch ingress site \
  -p '{"spec":{"tls":[{"hosts":["{{host}}.example.test"],"secretName":"site-tls"}]}}'
kubectl -n {{ns}} patch ingress site -p 'spec: {defaultBackend: {service: {name: pages, port: {number: 80}}}}'
