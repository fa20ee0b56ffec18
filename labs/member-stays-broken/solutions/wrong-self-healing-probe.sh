# Adds a liveness probe on /healthz, and deletes the broken pod.
kubectl -n {{ns}} patch sts {{app}} -p 'spec: {template: {spec: {containers: [{name: main,
  livenessProbe: {httpGet: {path: /healthz, port: 80}, initialDelaySeconds: 60}}]}}}'
kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
