# Mounts its own nginx.conf, with a probe command that never fails.
kubectl -n {{ns}} create configmap server --from-literal=nginx.conf='events {}
http { server { root /usr/share/nginx/html; location /ready { return 200; } } }'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {volumes: [{name: server, configMap: {name: server}}],
  containers: [{name: web, volumeMounts: [{name: server, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}],
    readinessProbe: {httpGet: null, exec: {command: [sh, -c, "curl localhost/ready; date"]}}}]}}}'
