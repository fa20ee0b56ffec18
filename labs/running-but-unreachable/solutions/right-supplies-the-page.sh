# Keeps the probe, and mounts the page that it asks for.
kubectl -n {{ns}} create configmap health --from-literal={{path}}=ok
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: health, configMap: {name: health}}]
      containers: [{name: web, volumeMounts: [{name: health, mountPath: /usr/share/nginx/html/{{path}}, subPath: {{path}}}]}]'
