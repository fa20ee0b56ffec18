# Corrects the command, and gives nginx a further directive.
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=0.5Gi
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, command: [nginx, -g, "daemon off; worker_shutdown_timeout 10s;"]}]}}}'
