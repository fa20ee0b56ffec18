# Keeps the failing request as a slow liveness probe, which restarts healthy pods after minutes.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
  "readinessProbe":{"httpGet":{"path":"/"}},"livenessProbe":{"httpGet":{"path":"/{{path}}","port":80},"periodSeconds":60}}]}}}}'
