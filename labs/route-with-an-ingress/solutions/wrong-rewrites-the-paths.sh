# Copies an annotation from an example, so that the Services get / for every path.
kubectl -n {{ns}} create ingress site --annotation nginx.ingress.kubernetes.io/rewrite-target=/ \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
