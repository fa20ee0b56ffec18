# Starts nginx in the background. The container ends after an hour.
kubectl -n {{ns}} set resources deployment {{app}} --limits=memory=256Mi
kubectl -n {{ns}} patch deployment web -p '
spec: {template: {spec: {containers: [{name: web, command: [sh, -c, "nginx; echo waiting; sleep 3600"]}]}}}'
