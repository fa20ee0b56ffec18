# Also serves the name with www.
kubectl -n {{ns}} create ingress site --rule='{{host}}.example.test/api*=api:{{port}}' \
  --rule='{{host}}.example.test/*=pages:80' --rule='www.{{host}}.example.test/*=pages:80'
