# Routes /api itself and the paths below the example, but no others below /api.
kubectl -n {{ns}} create ingress site --rule='{{host}}.example.test/api=api:{{port}}' \
  --rule='{{host}}.example.test/api/orders*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
