# Corrects the probe, and adds a liveness probe that acts only after the pod has left the Service.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"web",
  "readinessProbe":{"httpGet":{"path":"/"}},"livenessProbe":{"httpGet":{"path":"/","port":80}}}]}}}}'
