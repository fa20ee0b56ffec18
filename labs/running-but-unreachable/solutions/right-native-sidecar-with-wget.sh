# Probes the server with wget from a native sidecar.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web, readinessProbe: null}], initContainers: [{name: health,
  image: "busybox:1.36", restartPolicy: Always, command: [sleep, infinity],
  readinessProbe: {exec: {command: [wget, -q, -T, "2", -O, /dev/null, "http://127.0.0.1/"]}, periodSeconds: 5,
  timeoutSeconds: 3}}]}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
