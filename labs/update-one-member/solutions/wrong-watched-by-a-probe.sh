# Adds a liveness probe on /healthz with the new image.
kubectl -n {{ns}} patch statefulset {{app}} -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":2}}}}'
kubectl -n {{ns}} patch sts {{app}} -p 'spec: {template: {spec: {containers: [{name: main, image: "nginx:1.27",
  livenessProbe: {httpGet: {path: /healthz, port: 80}, initialDelaySeconds: 60}}]}}}'
