# Starts nginx in the background, and keeps its container alive for only an hour.
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, command: [sh, -c, "nginx; sleep 3600"]}]}}}'
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
