# Mounts a script that asks for the page.
kubectl -n {{ns}} create configmap probe --from-literal=ready.sh='curl -fsS localhost'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {volumes: [{name: probe, configMap: {name: probe}}],
  containers: [{name: web, volumeMounts: [{name: probe, mountPath: /probe}],
    readinessProbe: {httpGet: null, exec: {command: [sh, /probe/ready.sh]}}}]}}}'
