# Asks for the page with curl inside the container, at a slow pace.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '[{"op":"replace",
  "path":"/spec/template/spec/containers/0/readinessProbe",
  "value":{"exec":{"command":["curl","-fsS","http://localhost/"]},"periodSeconds":20,"failureThreshold":2}}]'
