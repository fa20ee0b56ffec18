# Mounts a configuration that serves on 8080, and on 80 for localhost.
kubectl -n {{ns}} create configmap conf \
  --from-literal=default.conf='server { listen 127.0.0.1:80; listen 8080; root /usr/share/nginx/html; }'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: conf, configMap: {name: conf}}, {name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        readinessProbe: {httpGet: {port: 8080}}
        volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}, {name: cache, mountPath: /var/cache/nginx},
          {name: run, mountPath: /var/run}]'
