# Corrects the probe, and copies it as a liveness probe, which restarts a pod that stops answering.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
  "readinessProbe":{"httpGet":{"path":"/"}},"livenessProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":3}}]}}}}'
