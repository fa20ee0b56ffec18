# Corrects the typo and keeps the command, and gives the highest limits that are allowed.
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, command: [nginx], args: [-g, "daemon off;"]}]}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu=100m,memory=256Mi --limits=cpu=1,memory=0.5Gi
