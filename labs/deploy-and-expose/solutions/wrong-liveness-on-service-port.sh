# Adds a delayed liveness probe on the port of the Service.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: nginx, livenessProbe: {httpGet: {port: {{port}} },
  initialDelaySeconds: 120}}]}}}'
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
