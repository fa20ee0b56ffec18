# Mends readiness, mounts a cache, and moves the old path to a delayed liveness probe.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {volumes: [{name: cache, emptyDir: {}}], containers: [{name: web,
  volumeMounts: [{name: cache, mountPath: /var/cache/nginx}], readinessProbe: {httpGet: {path: /}},
  livenessProbe: {httpGet: {path: "/{{path}}", port: 80}, initialDelaySeconds: 120}}]}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
