# Lists the paths that it knows, and loses all others.
kubectl -n {{ns}} create secret tls site-tls --cert=tls.crt --key=tls.key
kubectl -n {{ns}} delete ingress site
kubectl -n {{ns}} create ingress site --class=nginx \
  --rule='{{host}}.example.test/=pages:80,tls=site-tls' --rule='{{host}}.example.test/news*=pages:80'
